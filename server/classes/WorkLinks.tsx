import { useContext } from "preact/hooks";
import { createListUrl } from "@/server/http/list_url.ts";
import { hasQuestions } from "../exercises/program_question.ts";
import { CohortVisit } from "./CohortHeader.tsx";

/** Links to the pages about the work of a cohort, or of one of its exercises or sections. */
export function WorkLinks({ cohortId: cohort, isInstructor, exercise }: {
  cohortId: string;
  isInstructor: boolean;
  exercise?: { readonly slug: string; readonly unit: string };
}) {
  const { section } = useContext(CohortVisit);
  const slug = exercise?.slug ?? "";
  const filter = { exercise: slug, section };
  const link = (label: string, path: string, params: Record<string, string>) => (
    <a href={createListUrl(path, params)} class="touch text-accent hover:underline">{label}</a>
  );
  return (
    <nav aria-label="Work" class="mt-4 flex flex-wrap gap-x-6 gap-y-1 text-[0.9375rem] font-medium">
      {link("Submissions", "/teach/submissions", { cohort, ...filter })}
      {(exercise === undefined || hasQuestions(exercise)) &&
        link("Checkoffs", `/teach/cohorts/${cohort}/checkoffs`, filter)}
      {isInstructor && (
        <>
          {link("Similar programs", "/teach/similar", { cohort, slug, section })}
          {link("Regrade", "/teach/regrade", { cohort, section })}
          {link(
            section ? `Download programs of ${section}` : "Download programs",
            `/teach/cohorts/${cohort}/exports/programs`,
            filter,
          )}
        </>
      )}
    </nav>
  );
}
