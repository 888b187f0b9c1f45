import type { ClassRemains } from "./class_remains.ts";

/** The data that outlasts one learner's deletion. */
export interface DeletionRemainsProps {
  readonly classes: readonly ClassRemains[];
  /** Titles of exercises, by slug. */
  readonly titles: ReadonlyMap<string, string>;
  /** Names of the learning platforms from which the learner has opened the site. */
  readonly platforms: readonly string[];
}

/** Lists everything that stays when a learner deletes their data. */
export function DeletionRemains(
  { classes, titles, platforms }: DeletionRemainsProps,
) {
  return (
    <ul>
      {classes.map((each) => <ClassItem key={each.cohortId} remains={each} titles={titles} />)}
      {platforms.map((name) => (
        <li key={name}>
          <strong>{name}</strong> keeps any scores that Truthlab has sent to its gradebook.
        </li>
      ))}
      <li>
        <strong>The audit log</strong>{" "}
        keeps its entries about you, under a number instead of your name or address. The reasons
        that staff wrote are erased.
      </li>
      <li>
        <strong>Messages and reasons that went to a group</strong> stay with its other members.
      </li>
      <li>
        <strong>Backups and files that staff have exported</strong>{" "}
        contain your data until the people who keep them delete them.
      </li>
    </ul>
  );
}

function ClassItem(
  { remains, titles }: { remains: ClassRemains } & Pick<DeletionRemainsProps, "titles">,
) {
  const { cohortName, entry, grades, openedSlugs } = remains;
  const { name, email, studentNumber, section } = entry;
  const quote = (slug: string): string => `“${titles.get(slug) ?? slug}”`;
  const scores = grades.map(({ slug, score }) => `${score} of 100 in ${quote(slug)}`);
  return (
    <li class="break-words">
      <strong>
        <bdi>{cohortName}</bdi>
      </strong>{" "}
      keeps you on its class list as{" "}
      <bdi>
        {[name, email, section && `section “${section}”`].filter(Boolean).join(", ")}
      </bdi>
      {`, with ${
        studentNumber ? "your student number and " : ""
      }a note that you deleted your data.`}
      {!remains.isListed && " It may also keep the address that you joined with."}
      {grades.length > 0 &&
        ` Your scores stay there with the times of your attempts, and count again if you return: ${
          scores.join(", ")
        }.`}
      {remains.hasCheckoffs && " Your checkoff marks stay there, without their notes."}
      {remains.hasExtensions && " Your extensions and excuses stay there, without their reasons."}
      {openedSlugs.length > 0 &&
        ` The class remembers that you opened the solution of ${
          openedSlugs.map(quote).join(", ")
        }, so your later work there will not count if you return.`}
    </li>
  );
}
