import { CheckError, type CheckSummary } from "truthlab/engine";

/** Runs the check of a correct protocol, and prints the number of its states or runs. */
export function expectPass(title: string, run: () => CheckSummary): void {
  const { states, runs } = run();
  const extent = runs > 0 ? `${runs} random runs` : `all ${states} states`;
  console.log(`# ${title}\n\nThe properties hold in ${extent}.\n`);
}

/** Runs the check of a wrong protocol, and prints the run that breaks `property`. */
export function expectFailure(title: string, property: string, run: () => CheckSummary): void {
  try {
    run();
  } catch (error) {
    if (!(error instanceof CheckError) || error.counterexample.check !== property) throw error;
    return console.log(`# ${title}\n\n${error.message}`);
  }
  throw new Error(`${title}: expected "${property}" to fail, but the check passed`);
}
