import { page } from "fresh";
import { PageHead } from "@/components/Page.tsx";
import RaftLab from "@/islands/RaftLab.tsx";
import { parseLabQuery } from "@/lib/raft_lab/lab.ts";
import { canRunInLab, ignoresWrites } from "@/lib/raft_lab/runs_in_lab.ts";
import type { Attempt } from "@/server/submissions/grading_service.ts";
import { define } from "@/server/site/define.ts";
import { chooseDisplayedVerdict } from "@/server/submissions/Attempts.tsx";

/** Maximum number of attempts to choose from, for each exercise. */
const ATTEMPTS_OFFERED_MAX = 6;

export const handler = define.handlers({
  async GET({ url, state: { learner, services: { grading } } }) {
    const exercises = (await grading.exercises()).filter(canRunInLab);
    return page({
      lab: parseLabQuery(url.searchParams),
      exercises: await Promise.all(exercises.map(async ({ slug, title }) => {
        const attempts = learner === undefined ? [] : await grading.attempts(learner.id, slug);
        return {
          slug,
          title,
          ignoresWrites: ignoresWrites(slug),
          attempts: chooseOfferedAttempts(attempts),
        };
      })),
    });
  },
});

/** Returns the latest attempt and those that passed, up to `ATTEMPTS_OFFERED_MAX`. */
function chooseOfferedAttempts(attempts: readonly Attempt[]) {
  return attempts
    .map((attempt) => ({ ...attempt, standing: chooseDisplayedVerdict(attempt) }))
    .filter(({ standing }, index) => index === 0 || standing === "passed")
    .slice(0, ATTEMPTS_OFFERED_MAX)
    .map(({ id, language, createdAt, standing }) => ({ id, language, createdAt, standing }));
}

export default define.page<typeof handler>(({ data: { lab, exercises } }) => (
  <div class="lab">
    <PageHead
      title="Raft lab"
      about="A Raft cluster to play with: crash servers, cut links, send commands, go back in time, and see which properties hold."
    />
    <header>
      <h1>Raft lab</h1>
      <p>
        Click a server to crash it, or a link to cut it. Take a tour, or{" "}
        <a href="/break" class="underline underline-offset-4 hover:text-accent">break a cluster</a>.
      </p>
    </header>
    <RaftLab initialLab={lab} exercises={exercises} />
  </div>
));
