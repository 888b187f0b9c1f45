import { ButtonLink } from "@/components/Button.tsx";
import { planNextStop } from "@/lib/next_stop.ts";
import type { LearnerStop } from "@/lib/path.ts";
import { ContinueLink } from "./path/ContinueLink.tsx";
import { Provisional } from "./path/Provisional.tsx";
import { usePath } from "./path/use_path.ts";

/** Invites a newcomer to the first stop of the path, and lets a returning learner continue. */
export default function StartOrContinue({ core }: { core: readonly LearnerStop[] }) {
  const { stops, isLoaded } = usePath(core);
  return (
    <Provisional until={isLoaded}>
      {stops.some(({ isDone, workedAt }) => isDone || workedAt !== undefined)
        ? <ContinueLink next={planNextStop(stops)} />
        : <ButtonLink href={core[0].href}>Start the course</ButtonLink>}
    </Provisional>
  );
}
