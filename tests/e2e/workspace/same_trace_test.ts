import assert from "node:assert/strict";
import type { Plan, Suite } from "@/engine/suite.ts";
import { openSharedSite } from "../shared_site.ts";
import type { TracedProgram } from "./traces_here.ts";
import { visit } from "../visit.ts";

/** Enough runs to detect a difference in rounding, order or recursion depth. */
const SEEDS = Array.from({ length: 40 }, (_, index) => index);

const site = await openSharedSite();
const slugs = [...Deno.readDirSync("exercises")].filter((each) => each.isDirectory)
  .map(({ name }) => name);

for (const slug of slugs) {
  const name = `${slug}: ${SEEDS.length} seeds give the same traces here and in Chromium`;
  Deno.test(name, () => compareTraces(slug));
}

async function compareTraces(slug: string): Promise<void> {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
  const plans = suite.checks.flatMap((check) => check.plans);
  const sizeOf = ({ scenario }: Plan) => scenario.nodes.length;
  // Prefer a plan with client commands, otherwise the one with most nodes.
  const plan = plans.find((each) => each.scenario.commands) ??
    plans.toSorted((one, other) => sizeOf(other) - sizeOf(one))[0];

  const traced = { slug, source, plan: plan.name, seeds: SEEDS };
  const [denoHashes, chromiumHashes] = await Promise.all([
    hashInDeno(traced),
    hashInChromium(traced),
  ]);

  assert.deepEqual(chromiumHashes, denoHashes);
  // Different seeds must give different runs, otherwise equal traces would prove little.
  assert.ok(new Set(denoHashes).size > SEEDS.length / 2);
}

async function hashInDeno(traced: TracedProgram): Promise<string[]> {
  const worker = new Worker(new URL("./traces_here.ts", import.meta.url), { type: "module" });
  try {
    return await new Promise<string[]>((resolve, reject) => {
      worker.onerror = (event) => reject(new Error(event.message));
      worker.onmessage = ({ data }) => resolve(data);
      worker.postMessage(traced);
    });
  } finally {
    worker.terminate();
  }
}

async function hashInChromium(traced: TracedProgram): Promise<string[]> {
  const { page, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/glossary`);
    return await page.evaluate(async ({ slug, source, plan, seeds }) => {
      const worker = new Worker(`/run/${slug}.js`, { type: "module" });
      const answers: string[] = [];
      const hash = async (text: string) => {
        const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
        return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0"))
          .join("");
      };
      await new Promise<void>((resolve, reject) => {
        worker.onerror = (event) => reject(new Error(event.message));
        worker.onmessage = async ({ data }) => {
          if (data.kind === "ready") {
            for (const seed of seeds) {
              worker.postMessage({ kind: "trace", id: seed, source, plan, seed });
            }
          } else if (data.kind === "trace") {
            answers[data.id] = await hash(JSON.stringify(data.trace));
            if (Object.keys(answers).length === seeds.length) resolve();
          } else reject(new Error(JSON.stringify(data)));
        };
      });
      worker.terminate();
      return answers;
    }, traced);
  } finally {
    await close();
  }
}
