import { PEOPLE_ACTIONS, type PeopleAction } from "./action_url.ts";

const RESULTS: Readonly<Record<PeopleAction, string>> = {
  write: "Sent to",
  extend: "Gave more time to",
  excuse: "Excused",
  section: "Saved the section of",
};

/** Returns "1 person" or "1,200 people". */
export function countPeople(count: number): string {
  return count === 1 ? "1 person" : `${count.toLocaleString("en")} people`;
}

/** Confirms an action on the page to which it has returned. */
export function ActionResult({ params }: { params: URLSearchParams }) {
  const action = PEOPLE_ACTIONS.find((each) => each === params.get("done"));
  const count = Number(params.get("count"));
  if (action === undefined || !Number.isInteger(count)) return null;
  return (
    <p role="status" class="mt-6 font-medium text-good">
      {`${RESULTS[action]} ${countPeople(count)}.`}
    </p>
  );
}
