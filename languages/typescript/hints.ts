import type { LanguageHints } from "../language.ts";

/** The patterns match the texts of V8, SpiderMonkey and JavaScriptCore. */
export const TYPESCRIPT_HINTS: LanguageHints = {
  nan: "A calculation gives NaN if one of its numbers is missing, such as the value of " +
    "a key that an object does not have yet. Give it a default: `(counts[name] ?? 0) + 1`.",
  exceptions: [
    {
      pattern: /ReferenceError: (?:([\w$]+) is not defined|Can't find variable: ([\w$]+))/,
      hint: (name) =>
        `No \`const\` or \`let\` declares \`${name}\` here. If you mean a field, write \`this.${name}\`.`,
    },
    {
      pattern:
        /(?:undefined|null) is not (?:an object|iterable)|of (?:undefined|null)\b|is (?:undefined|null)\b/,
      hint: () => "The program looks into a value that is missing. Where should it have been set?",
      isMissingValue: true,
    },
    {
      pattern: /is not iterable/,
      hint: () =>
        "`for ... of` and `...` need an array, a Map or a Set. For a plain object, use " +
        "`Object.keys` or `Object.entries`.",
    },
    {
      pattern: /([\w$]+) is not a function/,
      hint: (name) =>
        `Check the spelling of \`${name}\`, and the type of the value that it is called on: an ` +
        "array, a Map and a plain object have different methods.",
    },
  ],
};
