import type { ExampleFailure } from "@/components/failure/FailureExample.tsx";
import { ROOT } from "@/files/root.ts";

let failure: Promise<ExampleFailure | null> | undefined;

/** Reads the home page's failure, as graded by the build. Null if the site lacks its program. */
export function readExampleFailure(): Promise<ExampleFailure | null> {
  return failure ??= Deno.readTextFile(`${ROOT}/_fresh/example/failure.json`).then(JSON.parse);
}
