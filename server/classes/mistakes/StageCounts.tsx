import { matrixUrl } from "@/lib/matrix_view.ts";
import type { ClassStage } from "./class_stages.ts";
import type { ExerciseScope } from "./select_unpassed.ts";

interface StageCountsProps extends ExerciseScope {
  readonly cohortId: string;
  readonly stages: readonly ClassStage[];
}

/** The stages at which members stand, in a line. Each count links to these people. */
export function StageCounts({ cohortId, slug, section, stages }: StageCountsProps) {
  const occupied = stages.filter(({ learnerIds }) => learnerIds.length > 0);
  if (occupied.length === 0) return null;
  return (
    <ul aria-label="Not passed yet, by stage" class="flex flex-wrap gap-1.5 text-sm">
      {occupied.map(({ stage, label, learnerIds }) => (
        <li key={stage}>
          <a
            href={matrixUrl(cohortId, { section, exercise: slug, stage: String(stage) })}
            class="block rounded border border-line px-2 py-0.5 text-muted hover:border-accent"
          >
            {label}{" "}
            <strong class="ml-1 font-semibold tabular-nums text-accent">
              {learnerIds.length.toLocaleString("en")}
            </strong>
          </a>
        </li>
      ))}
    </ul>
  );
}
