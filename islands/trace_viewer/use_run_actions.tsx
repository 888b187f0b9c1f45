import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { createSavedTests, SAVED_TESTS_EVENT, toSavedTest } from "../workspace/saved_tests.ts";
import { copyRunLink } from "./copy_run_link.ts";
import type { MenuItem } from "./MoreMenu.tsx";
import type { SharedRun } from "./share_link.ts";

/** Fragment that opens the tab with the saved tests on the exercise page. */
const SAVED_TESTS_HASH = "#attempts";

export interface RunActions {
  readonly items: readonly MenuItem[];
  /** Result of the last action; undefined before the first. */
  readonly notice: ComponentChildren;
}

/**
 * Returns the menu items that copy a link to a run, and save it as a test of its exercise. From
 * then on, Run repeats that test first. Learners can remove it in the list of saved tests.
 */
export function useRunActions(shared: SharedRun, { submission, canSave }: {
  /** The submission in which a hidden check failed. */
  readonly submission: string | undefined;
  readonly canSave: boolean;
}): RunActions {
  const [notice, setNotice] = useState<ComponentChildren>();
  useEffect(() => {
    // The learner may have removed the test that the notice calls saved.
    const clear = () => setNotice(undefined);
    addEventListener(SAVED_TESTS_EVENT, clear);
    return () => removeEventListener(SAVED_TESTS_EVENT, clear);
  }, []);
  const copy = async () => {
    setNotice(undefined);
    const link = await copyRunLink(shared);
    if (link === undefined) return;
    setNotice(<>Copied. {link === "short" && <a href="/account/links">Revoke</a>}</>);
  };
  const save = () => {
    const { slug } = shared.counterexample.trace;
    const tests = createSavedTests(slug, getLearnerStorage);
    const test = toSavedTest(shared, submission);
    const isSaved = tests.has(test) || tests.add(test);
    dispatchEvent(new Event(SAVED_TESTS_EVENT));
    setNotice(
      isSaved
        ? <SavedNotice slug={slug} />
        : <span class="text-warn">This browser could not save it.</span>,
    );
  };
  const items = [
    { label: "Copy link", title: "The link contains the run, not your program", choose: copy },
    ...canSave
      ? [{ label: "Save as test", title: "From now on, Run starts with this test", choose: save }]
      : [],
  ];
  return { items, notice };
}

function SavedNotice({ slug }: { slug: string }) {
  return (
    <>
      Saved. Run starts with this test.{" "}
      <a href={`/exercises/${slug}${SAVED_TESTS_HASH}`} onClick={reopenSavedTests}>
        See your saved tests
      </a>
    </>
  );
}

/**
 * Opens the tab with the saved tests even if the URL already has their fragment. The workspace only
 * opens it when the fragment changes.
 */
function reopenSavedTests(): void {
  if (location.hash === SAVED_TESTS_HASH) dispatchEvent(new Event("hashchange"));
}
