import { ButtonLink } from "@/components/Button.tsx";
import { hasBegun, type NextStop, planNextStop } from "@/lib/next_stop.ts";
import type { LearnerStop } from "@/lib/path.ts";
import { ContinueLink } from "./path/ContinueLink.tsx";
import { Provisional } from "./path/Provisional.tsx";
import { usePath } from "./path/use_path.ts";

/** Invites a newcomer to the first stop of the path, and lets a returning learner continue. */
export default function StartOrContinue({ core, rendered }: {
  core: readonly LearnerStop[];
  /** The next stop as far as the server knows, if it knows of any progress. */
  rendered: NextStop | undefined;
}) {
  const { stops, isLoaded } = usePath(core);
  const isReturning = rendered !== undefined || hasBegun(stops);
  return (
    <Provisional until={isLoaded}>
      {isReturning
        ? <ContinueLink next={isLoaded ? planNextStop(stops) : rendered} />
        : <ButtonLink href={core[0].href}>Start the course</ButtonLink>}
    </Provisional>
  );
}
