import PQueue from "p-queue";
import type { Database } from "@/server/db/schema.ts";
import { type GraderOptions, openGrader } from "../grader/grader.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import { readFamilies } from "../mistakes/families.ts";
import type { Naming } from "../mistakes/naming_queue.ts";
import { NamingWorker } from "../mistakes/naming_worker.ts";
import { readSamplePrograms, SAMPLE_SLUGS } from "./sample_programs.ts";

/** The programs are our own and an instructor is waiting, so they get the priority of a page. */
const PRIORITY = { niceness: 0, backgroundNiceness: 0 };

export interface GradedSample {
  readonly source: string;
  readonly verdict: SubmissionVerdict;
  /** Undefined if the program has passed. */
  readonly naming?: Naming;
}

/** Returns a function that grades the sample class's programs once, or again after an error. */
export function createSampleGrader(
  db: Database,
  options: GraderOptions,
): () => Promise<GradedSample[]> {
  let grading: Promise<GradedSample[]> | undefined;
  return () =>
    grading ??= gradeSamples(db, options).catch((error) => {
      grading = undefined;
      throw error;
    });
}

/** Opens its own grader, since the site's names mistakes only when nothing else is running. */
async function gradeSamples(
  db: Database,
  { workerCount, ...options }: GraderOptions,
): Promise<GradedSample[]> {
  const { root, log = () => {} } = options;
  const programs = await readSamplePrograms(root);
  const grader = await openGrader({ ...options, slugs: SAMPLE_SLUGS, warmCount: 0, ...PRIORITY });
  const namer = new NamingWorker({ db, root, grader, readFamilies, log });
  const queue = new PQueue({ concurrency: workerCount || 1 });
  try {
    return await queue.addAll(programs.map((program) => async () => {
      const { slug, source } = program;
      const verdict = await grader.grade(slug, source);
      if (verdict.verdict === "passed") return { source, verdict };
      if (verdict.verdict !== "failed") throw new Error(`Cannot grade a sample: ${verdict.reason}`);
      return { source, verdict, naming: await namer.examine(program) };
    }));
  } finally {
    queue.clear();
    await grader.close();
  }
}
