import { Page } from "@/components/Page.tsx";
import { define } from "@/server/site/define.ts";

export default define.page(({ state: { services: { operator } } }) => (
  <Page
    title="Accessibility"
    about="How to take the course with a keyboard, a screen reader, zoom or translation."
    width="max-w-3xl"
    padding="large"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em]">Accessibility</h1>
    <div class="prose mt-6">
      <p>
        Truthlab is meant to work with a keyboard, a screen reader, 400% zoom, forced colors and
        your browser's translation. It has not been audited, and no disabled student has tested it.
      </p>
      <Usage />
      <Limits />
      <p>
        If something shuts you out, tell your instructor or {operator.helpUrl === undefined
          ? "the people who run this site"
          : <a href={operator.helpUrl}>ask for help</a>}.
      </p>
    </div>
  </Page>
));

function Usage() {
  return (
    <>
      <h2>With a keyboard</h2>
      <ul>
        <li>
          In a figure, <kbd>Tab</kbd> reaches the servers and links, and <kbd>Enter</kbd>{" "}
          presses them. Arrow keys move sliders and clocks. Where timing matters, "Next message"
          pauses the figure and takes one step.
        </li>
        <li>
          In the lab, and in a figure that has the focus, <kbd>Page Down</kbd> and{" "}
          <kbd>Page Up</kbd> step through time. <kbd>Esc</kbd> leaves a figure.
        </li>
        <li>
          In the editor, <kbd>Tab</kbd> indents. To leave it, press <kbd>Esc</kbd>, then{" "}
          <kbd>Tab</kbd>. <kbd>Ctrl Enter</kbd> runs your program, <kbd>Ctrl Shift Enter</kbd>{" "}
          submits it, and <kbd>Alt Enter</kbd>{" "}
          goes to the result and back. "Keys", below the editor, lists the rest.
        </li>
        <li>You never have to drag. With a pointer, click one side of a clock to move it.</li>
      </ul>
      <h2>With a screen reader</h2>
      <ul>
        <li>
          You need no special setting. A figure stays quiet until you enter it. Then it announces
          what your actions cause, and each new goal. "This figure in words" describes it.
        </li>
        <li>
          Run and Submit announce their result. A failed run has a table of the nodes' state, and a
          button for each step. Its arrow keys need your screen reader's focus mode.
        </li>
        <li>If your system asks for reduced motion, figures only move when you press a button.</li>
      </ul>
    </>
  );
}

function Limits() {
  return (
    <>
      <h2>What we tried</h2>
      <p>
        With Orca 43 and Chromium on Linux, we went through the first lesson and one exercise. Zoom
        and forced colors were emulated in Chromium. We simulated Chrome's translation, and ran
        Firefox 153's with a stand-in for its language model. Our tests also check pages with axe.
      </p>
      <h2>Known gaps</h2>
      <ul>
        <li>
          We haven't tried NVDA, JAWS, VoiceOver, braille or voice control, nor the instructors'
          pages with a screen reader.
        </li>
        <li>
          Labels inside pictures, code comments and the table of a run stay in English. A name or a
          value in the middle of a sentence may get translated. Translation in Safari and Edge is
          untested.
        </li>
        <li>At 400% zoom, a picture can be taller than the window, so you have to scroll.</li>
        <li>On a narrow screen, some labels in pictures are very small.</li>
        <li>A few small links, and the border between two panes, are hard to hit.</li>
      </ul>
    </>
  );
}
