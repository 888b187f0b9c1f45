import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { listPlans } from "@/engine/check_plans.ts";
import type { Plan, Suite } from "@/engine/suite.ts";
import { openSharedSite } from "../shared_site.ts";
import type { TracedProgram } from "./traces_here.ts";
import { visit } from "../visit.ts";

/** Enough runs to detect a difference in rounding, order or recursion depth. */
const SEEDS = Array.from({ length: 12 }, (_, index) => index);

const site = await openSharedSite();
const slugs = [...Deno.readDirSync("exercises")].filter((each) => each.isDirectory)
  .map(({ name }) => name);

Deno.test(`${SEEDS.length} seeds give the same traces here and in Chromium`, async (t) => {
  const worker = new Worker(new URL("./traces_here.ts", import.meta.url), { type: "module" });
  const { page, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/glossary`);
    for (const slug of slugs) await t.step(slug, () => compareTraces(slug, worker, page));
  } finally {
    worker.terminate();
    await close();
  }
});

async function compareTraces(slug: string, worker: Worker, page: Page): Promise<void> {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
  const plans = listPlans(suite.checks);
  const sizeOf = ({ scenario }: Plan) => scenario.nodes.length;
  // Prefer a plan with client commands, otherwise the one with most nodes.
  const plan = plans.find((each) => each.scenario.commands) ??
    plans.toSorted((one, other) => sizeOf(other) - sizeOf(one))[0];

  const traced = { slug, source, plan: plan.name, seeds: SEEDS };
  const [denoHashes, chromiumHashes] = await Promise.all([
    hashInDeno(worker, traced),
    hashInChromium(page, traced),
  ]);

  assert.deepEqual(chromiumHashes, denoHashes);
  // Different seeds must give different runs, otherwise equal traces would prove little.
  assert.ok(new Set(denoHashes).size > SEEDS.length / 2);
}

function hashInDeno(worker: Worker, traced: TracedProgram): Promise<string[]> {
  return new Promise((resolve, reject) => {
    worker.onerror = (event) => reject(new Error(event.message));
    worker.onmessage = ({ data }) => resolve(data);
    worker.postMessage(traced);
  });
}

function hashInChromium(page: Page, traced: TracedProgram): Promise<string[]> {
  return page.evaluate(async ({ slug, source, plan, seeds }) => {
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
}
