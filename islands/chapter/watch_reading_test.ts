import assert from "node:assert/strict";
import { parseHTML } from "linkedom";
import { createImporter } from "@/tests/sync/load_modules.ts";

const SCREEN_PX = 500;
const PAGE = `<html><body>
  <div class="section-body">${"<p>Text</p>".repeat(8)}</div>
  <div id="continue"><a id="next"></a><a id="skip" data-skip></a></div>
</body></html>`;

/** Opens a lesson in which each paragraph fills a screen. */
function openLesson(hash = "") {
  let screen = 0;
  const { document } = parseHTML(PAGE);
  const Node = { DOCUMENT_POSITION_FOLLOWING: 4 };
  for (const [index, element] of document.querySelectorAll("p, #continue").entries()) {
    element.compareDocumentPosition = () => Node.DOCUMENT_POSITION_FOLLOWING;
    element.getBoundingClientRect = () => {
      const top = (index - screen) * SCREEN_PX;
      return { top, bottom: top + SCREEN_PX };
    };
  }
  const listeners = {};
  const addEventListener = (type, listener) => listeners[type] = listener;
  const globals = { document, Node, addEventListener, innerHeight: SCREEN_PX, location: { hash } };
  const lesson = {
    isRead: false,
    click: (id) => listeners.click({ target: document.getElementById(id) }),
    /** Scrolls to each screen in turn. Without `input`, the browser scrolls, not the reader. */
    scroll(screens, input?) {
      for (screen of screens) {
        listeners[input]?.();
        listeners.scroll();
      }
    },
  };
  createImporter({ ...globals, sessionStorage: undefined })("islands/chapter/watch_reading.ts")
    .watchReading("tasks", () => lesson.isRead = true);
  return lesson;
}

Deno.test("a lesson is read once the reader has scrolled through most of it, and to its end", () => {
  const isReadAfter = (screens, input?) => {
    const lesson = openLesson();
    lesson.scroll(screens, input);
    return lesson.isRead;
  };

  assert.ok(isReadAfter([1, 2, 3, 4, 5, 8], "wheel"));
  assert.ok(!isReadAfter([1, 2, 3, 4, 5], "wheel"));
  assert.ok(!isReadAfter([1, 2, 8], "wheel"));
  assert.ok(!isReadAfter([1, 2, 3, 4, 5, 8]));
});

Deno.test("Continue marks a lesson once its start was seen, and Skip once most of it was", () => {
  const isReadAfter = (link, screens, hash?) => {
    const lesson = openLesson(hash);
    lesson.scroll(screens, "wheel");
    lesson.click(link);
    return lesson.isRead;
  };

  assert.ok(isReadAfter("next", []));
  assert.ok(!isReadAfter("next", [], "#continue"));
  assert.ok(!isReadAfter("skip", []));
  assert.ok(isReadAfter("skip", [1, 2, 3, 4, 5]));
});
