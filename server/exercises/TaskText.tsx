import type { ComponentChildren, FunctionComponent } from "preact";
import { renderToString } from "preact-render-to-string";
import { Chevron } from "@/components/Chevron.tsx";
import { Html, InlineHtml } from "@/components/Html.tsx";
import { RECIPE_HEADING, STEPS_HEADING } from "@/lib/stages/recipes.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import { STAGE_HEADING } from "./parse_stages.ts";

/** A part of a README: a main heading and what follows it, as HTML. */
interface TaskPart {
  readonly id: string;
  readonly heading: string;
  readonly html: string;
}

/** Matches a main heading, and captures its id and its text without the link to itself. */
const HEADING_PATTERN = /<h2 id="([^"]*)"><a[^>]*>(.*?)<\/a><\/h2>/s;
/** Matches a recipe, and captures its id and what follows its heading. */
const RECIPE_PATTERN = new RegExp(
  `<h3 id="([^"]*)"><a[^>]*>${RECIPE_HEADING}</a></h3>(.*?)(?=<h3 |$)`,
  "s",
);
/** Parts that a learner does not need for the plain algorithm. */
const FOLDED_HEADINGS = ["What is up to you", "Limits"];
/** Ends inside the opening tag of a goal: the list below the label, or else the label's paragraph. */
const GOAL_PATTERN = /<p><strong>Goal:<\/strong><\/p>\s*<\w+|<p(?=><strong>Goal:)/g;

/**
 * An exercise's README. It has all stages, and the stylesheet shows the one that is chosen in the
 * workspace's `StageBar`.
 */
export function TaskText({ Readme, stages }: {
  Readme: FunctionComponent;
  stages: readonly Stage[];
}) {
  const [introduction, ...rest] = renderToString(<Readme />)
    .replace(GOAL_PATTERN, "$& data-goal").split(HEADING_PATTERN);
  const parts = Array.from({ length: rest.length / 3 }, (_, index): TaskPart => {
    const [id, heading, html] = rest.slice(3 * index);
    return { id, heading, html };
  });
  const hasStages = stages.length > 0;
  const isFolded = ({ heading }: TaskPart) =>
    FOLDED_HEADINGS.includes(heading) || (hasStages && heading === "Done means");
  return (
    <div class="task-text">
      <div data-stage={hasStages ? 1 : undefined} class="task-summary">
        <Prose html={introduction} />
      </div>
      {parts.map((part) => {
        const number = Number(part.heading.match(STAGE_HEADING)?.[1]);
        const stage = stages[number - 1];
        if (stage === undefined && isFolded(part)) return <Fold key={part.id} {...part} />;
        return (
          <div key={part.id} data-stage={stage && number}>
            <div class="task-heading">
              <h2 id={part.id}>
                <InlineHtml html={part.heading} />
              </h2>
              {stage && <p>About {stage.minutes} minutes</p>}
            </div>
            {stage && <div class="stage-note" />}
            <Prose html={part.html} recipeNumber={stage && number} />
          </div>
        );
      })}
    </div>
  );
}

/** A part's text, with its recipe folded. */
function Prose({ html, recipeNumber = 1 }: { html: string; recipeNumber?: number }) {
  const match = RECIPE_PATTERN.exec(html);
  if (match === null) return <Html html={html} class="prose prose-small" />;
  const [whole, id, recipe] = match;
  const rest = html.slice(match.index + whole.length);
  return (
    <>
      <Prose html={html.slice(0, match.index)} />
      <Recipe id={id} html={recipe} number={recipeNumber} />
      {rest !== "" && <Prose html={rest} recipeNumber={recipeNumber} />}
    </>
  );
}

/** Opens with its idea alone. Without a first paragraph, or with nothing more, it has one part. */
function Recipe({ id, html, number }: { id: string; html: string; number: number }) {
  const [, idea = html, steps = ""] = /^\s*(<p>.*?<\/p>)\s*(.*)/s.exec(html) ?? [];
  const marks = { "data-recipe": number, "data-steps": steps === "" ? number : undefined };
  return (
    <Fold id={id} heading={RECIPE_HEADING} html={idea} {...marks}>
      {steps !== "" && <Fold heading={STEPS_HEADING} html={steps} data-steps={number} />}
    </Fold>
  );
}

function Fold(props: Omit<TaskPart, "id"> & { id?: string; children?: ComponentChildren }) {
  const { id, heading, html, children, ...marks } = props;
  return (
    <details {...marks} class="task-fold group">
      <summary>
        <InlineHtml html={heading} />
        <Chevron />
      </summary>
      {/* A link to something inside opens the fold. */}
      <div id={id}>
        <Prose html={html} />
      </div>
      {children}
    </details>
  );
}
