const NAME = /[\p{L}_$][\p{L}\p{N}_$]*/gu;
const STRINGS_AND_COMMENTS = /\/\/.*|\/\*[^]*?\*\/|(["'`])(?:\\.|(?!\1)[^\\])*\1/g;

/** The parts of code that declare variables and parameters. */
const DECLARATIONS = [
  /\b(?:const|let|var)\b.*?(?:[=;]|\sof\s|\sin\s)/gs,
  /,\s*[\w$]+\s*=(?!=)/g,
  /(?<!\b(?:if|for|while|switch)\s*)\([^()]*\)\s*(?:\{|=>)/g,
  /[\w$]+\s*=>/g,
];

/** A variable, with any fields and indices after it. */
const PLACE = String
  .raw`(?<![.#\p{L}\p{N}_$])(${NAME.source})((?:\.get\([^()]*\)|\??\.#?[\w$]+|\[[^\]]*\]+)*)`;
const CHANGING_CALL = /\.(?:add|clear|delete|pop|push|set|shift|splice|unshift)\(/.source;
const OPERATOR = /\s*(?:\+\+|--|(?:[-+*/%]|\?\?|\|\||&&)?=(?![=>]))/.source;
const WRITES = [
  new RegExp(`${PLACE}(?:${CHANGING_CALL}|${OPERATOR})`, "gu"),
  new RegExp(String.raw`(?:\+\+|--|\bdelete\s)${PLACE}`, "gu"),
];

/** Words that can look like the target of a write. */
const KEYWORDS = ["this", "super", "return", "else", "Reflect"];

/**
 * Returns the name of a variable outside a class that its code changes. Nothing but the text of the
 * class is available, so this misses a change through an alias or a helper function.
 *
 * @param fields the names of an instance's fields, whose declarations look like assignments.
 */
export function findOutsideWrite(source: string, fields: readonly string[]): string | undefined {
  const code = source.replace(STRINGS_AND_COMMENTS, '""');
  const declarations = DECLARATIONS.flatMap((pattern) => code.match(pattern) ?? []);
  const ownNames = [...KEYWORDS, ...declarations.join(" ").match(NAME) ?? []];
  for (const [text, name, path] of WRITES.flatMap((pattern) => [...code.matchAll(pattern)])) {
    const declaresField = fields.includes(name) && path === "" && /[\w$]\s*=$/.test(text);
    if (!declaresField && !ownNames.includes(name)) return name;
  }
}
