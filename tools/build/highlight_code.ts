import rehypeShikiFromHighlighter from "@shikijs/rehype/core";
import { createCssVariablesTheme, createHighlighterCore, type ShikiTransformer } from "shiki/core";
import { createOnigurumaEngine } from "shiki/engine/oniguruma";

const codeTheme = createCssVariablesTheme({ name: "truthlab", variablePrefix: "--shiki-" });

const highlighter = await createHighlighterCore({
  themes: [codeTheme],
  langs: [
    import("shiki/langs/typescript.mjs"),
    import("shiki/langs/python.mjs"),
    import("shiki/langs/shellscript.mjs"),
  ],
  engine: createOnigurumaEngine(import("shiki/wasm")),
});

/** Replaces inline styles by classes, as the strict Content-Security-Policy requires. */
const tokenClasses: ShikiTransformer = {
  name: "classes",
  span(node) {
    const token = String(node.properties.style ?? "").match(/--shiki-(?:token-)?([a-z-]+)/)?.[1];
    node.properties = token === undefined || token === "foreground"
      ? {}
      : { class: `token-${token}` };
  },
  pre(node) {
    // Code blocks with long lines scroll, so they must be focusable by keyboard.
    node.properties = { class: "code", tabindex: "0" };
  },
};

/** A rehype plugin for syntax highlighting with classes. */
export function highlightCode() {
  return rehypeShikiFromHighlighter(highlighter, {
    theme: "truthlab",
    transformers: [tokenClasses],
    fallbackLanguage: "text",
    defaultLanguage: "text",
    // By default, Shiki gives up on a line after 500 ms, so a busy machine would lose colors.
    tokenizeTimeLimit: 0,
  });
}
