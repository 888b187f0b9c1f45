import { useEffect, useState } from "preact/hooks";
import type { SharedRun } from "@/lib/share_link.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { createSavedTests, SAVED_TESTS_EVENT, toSavedTest } from "../workspace/saved_tests.ts";
import { copyRunLink, type RunOrigin } from "./copy_run_link.ts";
import type { MenuItem } from "./MoreMenu.tsx";

export type ActionResult = "copied" | "copied short link" | "saved" | "not saved" | Error;

export interface RunActions {
  readonly items: readonly MenuItem[];
  /** Result of the last action; undefined before the first. */
  readonly result: ActionResult | undefined;
}

/**
 * Returns the menu items that copy a link to a run, and save it as a test of its exercise. From
 * then on, Run repeats that test first. Learners can remove it in the list of saved tests.
 */
export function useRunActions(shared: SharedRun, { submission, canSave, isOthers }: {
  /** The submission in which a hidden check failed. */
  readonly submission?: string;
  readonly canSave: boolean;
  readonly isOthers?: boolean;
}): RunActions {
  const [result, setResult] = useState<ActionResult>();
  useEffect(() => {
    // The learner may have removed the saved test.
    const clear = () => setResult(undefined);
    addEventListener(SAVED_TESTS_EVENT, clear);
    return () => removeEventListener(SAVED_TESTS_EVENT, clear);
  }, []);
  const copy = async (origin?: RunOrigin) => {
    setResult(undefined);
    const link = await copyRunLink(shared, origin).catch(setResult);
    if (link !== undefined) setResult(link === "short" ? "copied short link" : "copied");
  };
  const save = () => {
    const { slug } = shared.counterexample.trace;
    const tests = createSavedTests(slug, getLearnerStorage, shared.language);
    const test = toSavedTest(shared, submission);
    const isSaved = tests.has(test) || tests.add(test);
    dispatchEvent(new Event(SAVED_TESTS_EVENT));
    setResult(isSaved ? "saved" : "not saved");
  };
  const { program } = shared.counterexample;
  const isOwnProgram = !isOthers && program !== "";
  const copyWithProgram = {
    label: "Copy link with program",
    title: "Anyone with the link can read your program, and see its values",
    choose: () => copy({ program, submission }),
  };
  const items = [
    {
      label: "Copy link",
      title: "The link contains the run, not your program",
      choose: () => copy(),
    },
    ...isOwnProgram ? [copyWithProgram] : [],
    ...canSave
      ? [{ label: "Save as test", title: "From now on, Run starts with this test", choose: save }]
      : [],
  ];
  return { items, result };
}
