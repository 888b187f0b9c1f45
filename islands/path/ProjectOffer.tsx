import { ButtonLink } from "@/components/Button.tsx";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import type { Stop } from "@/lib/path.ts";

/** A submission that has passed. */
export interface ProjectPart {
  readonly id: string;
  readonly slug: string;
  readonly language: LanguageName;
}

/** The parts of a learner's project, or the reason why there is none. */
export type ProjectState =
  | { readonly state: "ready"; readonly raft: ProjectPart; readonly store: ProjectPart }
  | { readonly state: "incomplete" | "mixed languages" };

const LINK_CLASS = "underline underline-offset-4";

/** Offers the learner's Raft and store as a download, or says what is missing for that. */
export function ProjectOffer({ project, finale }: { project: ProjectState; finale: Stop }) {
  const link = (href: string, text: string) => <a href={href} class={LINK_CLASS}>{text}</a>;
  return (
    <section id="project" class="mt-10 scroll-mt-20 rounded-xl border border-line bg-panel p-5">
      <h2 class="text-2xl tracking-tight">Take your Raft home</h2>
      <p class="mt-2 max-w-[64ch]">
        Your project is a key-value store on three nodes that runs without this site. It has your
        two programs, unchanged, and a small host that gives them sockets, timers and a disk.
      </p>
      <p class="mt-2 max-w-[64ch] text-muted">
        {project.state === "ready" && (
          <>
            You get your latest passing {link(`/submissions/${project.raft.id}`, "Raft")} and{" "}
            {link(`/submissions/${project.store.id}`, "store")} in{" "}
            {getLanguage(project.raft.language).title}. The README says how to start them.
          </>
        )}
        {project.state === "incomplete" && (
          <>
            You can download it once you've passed both the{" "}
            {link(`/exercises/${REAL_RAFT_SLUGS[0]}`, "Raft that survives crashes")} and the{" "}
            {link(`/exercises/${STORE_SLUG}`, "store")}, in the same language.
          </>
        )}
        {project.state === "mixed languages" && (
          <>
            Your Raft and your store are in different languages, and the download needs them in the
            same one. You can still {link(finale.href, "run them together with our command")}.
          </>
        )}
      </p>
      {project.state === "ready" && (
        <ButtonLink href="/progress/project" class="mt-4">Download your project</ButtonLink>
      )}
    </section>
  );
}
