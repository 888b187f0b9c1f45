import { Button } from "@/components/Button.tsx";
import { isAtLeast, type Role } from "../roles.ts";

/** Marks a page as part of a sample class, and lets its instructor remove the class. */
export function SampleNotice({ cohortId, role }: { cohortId: string; role: Role }) {
  return (
    <div class="mt-2 flex flex-wrap items-center justify-between gap-x-6 gap-y-2 rounded-lg border-l-4 border-warn bg-panel px-4 py-2 lg:py-1 text-[0.9375rem]">
      <p>
        <strong class="font-semibold">This class and its students are made up.</strong>{" "}
        The verdicts come from the real grader. To look for copied work, open{" "}
        <a
          href={`/teach/similar?cohort=${cohortId}&slug=raft-election`}
          class="text-accent underline"
        >
          Similar programs
        </a>.
      </p>
      {isAtLeast(role, "instructor") && (
        <form method="post" action={`/teach/sample?remove=${cohortId}`}>
          <Button kind="secondary">Remove sample class</Button>
        </form>
      )}
    </div>
  );
}
