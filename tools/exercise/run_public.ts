/**
 * The process that runs a learner's program against the public checks. It can read this project and
 * environment variables, and nothing else. `run_public.ts SLUG` takes the program from standard
 * input.
 */
import { locatePublicSuite } from "@/files/locate_suites.ts";
import { ROOT } from "@/files/root.ts";
import { runChecksOverStdio } from "./run_checks_over_stdio.ts";

const [slug] = Deno.args;
await runChecksOverStdio(() => import(`@/${locatePublicSuite(ROOT, slug)}`));
