import { type CourseLink, signCourseLinks } from "./deep_linking.ts";
import type { LtiLaunch } from "./launches.ts";
import { Button } from "@/components/Button.tsx";
import { PageHead } from "@/components/Page.tsx";
import { type LtiContext, ltiToolUrlsOf, platformsOf } from "./platform_context.ts";

/** A link that an instructor can add to a course, with the signed message that adds it. */
interface LinkChoice {
  readonly title: string;
  readonly note: string;
  readonly signedMessage: string;
}

export interface LinkPageProps {
  /** URL of the platform that receives the signed message. */
  readonly returnUrl: string;
  readonly course: string | undefined;
  readonly exercises: readonly LinkChoice[];
  /**
   * A link to the list of exercises. If the platform accepts several links at once, also one choice
   * that adds all exercises.
   */
  readonly otherChoices: readonly LinkChoice[];
}

/** Prepares the signed messages that add links to a course. */
export async function signLinkChoices(
  ctx: LtiContext,
  launch: LtiLaunch,
): Promise<LinkPageProps> {
  const { key, client } = platformsOf(ctx);
  const { origin } = ltiToolUrlsOf(ctx);
  const { returnUrl, acceptsMultipleLinks } = launch.deepLinking!;
  const allExercises = await ctx.state.services.grading.exercises();
  const links = allExercises.map(({ slug, title }): CourseLink => ({
    slug,
    title,
    url: `${origin}/exercises/${slug}`,
  }));
  const prepareChoice = async (title: string, note: string, chosen: readonly CourseLink[]) => ({
    title,
    note,
    signedMessage: await signCourseLinks(key, launch, chosen),
  });
  const exerciseList = { title: "Truthlab", url: `${origin}/exercises` };
  return {
    returnUrl: client.check(returnUrl).href,
    course: launch.course?.title,
    exercises: await Promise.all(
      links.map((link, index) => prepareChoice(link.title, allExercises[index].summary, [link])),
    ),
    otherChoices: [
      ...acceptsMultipleLinks
        ? [await prepareChoice("All exercises", "One link for each, with its own grade.", links)]
        : [],
      await prepareChoice("List of exercises", "A single link, without a grade of its own.", [
        exerciseList,
      ]),
    ],
  };
}

/** Lets an instructor choose what a new link in a course opens. */
export function ChooseLinkPage({ returnUrl, course, exercises, otherChoices }: LinkPageProps) {
  return (
    <div class="mx-auto max-w-2xl px-5 py-8">
      <PageHead title="Add Truthlab to your course" isWholeTitle />
      {course !== undefined && <p class="text-[0.9375rem] text-muted">{course}</p>}
      <h1 class="mt-1 text-3xl font-semibold tracking-tight">Add an exercise</h1>
      <LinkChoices choices={exercises} returnUrl={returnUrl} />
      <h2 class="mt-10 text-xl font-semibold tracking-tight">Or several</h2>
      <LinkChoices choices={otherChoices} returnUrl={returnUrl} />
    </div>
  );
}

function LinkChoices(
  { choices, returnUrl }: { choices: readonly LinkChoice[]; returnUrl: string },
) {
  return (
    <ul class="mt-4 border-t border-line">
      {choices.map(({ title, note, signedMessage }) => (
        <li key={title} class="flex items-center gap-4 border-b border-line py-3">
          <div class="min-w-0 flex-1">
            <p class="font-medium">{title}</p>
            <p class="text-[0.9375rem] text-muted">{note}</p>
          </div>
          <form method="post" action={returnUrl}>
            <input type="hidden" name="JWT" value={signedMessage} />
            <Button kind="secondary" aria-label={`Add ${title}`}>Add</Button>
          </form>
        </li>
      ))}
    </ul>
  );
}
