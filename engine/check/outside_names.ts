/** Finds the variables that a class or function uses but does not declare, from its text alone. */

const NAME = /[\p{L}_$][\p{L}\p{N}_$]*/gu;
const STRINGS_AND_COMMENTS = /\/\/.*|\/\*[^]*?\*\/|(["'`])(?:\\.|(?!\1)[^\\])*\1/g;
/** A regular expression. A slash after a value would be a division. */
const PATTERN = /(?<=(?:[=(,:!&|?]|=>|\breturn)\s*)\/(?![*/])(?:\\.|\[.*?\]|[^/\n\\])+\//;
const TEXTS = new RegExp(`${STRINGS_AND_COMMENTS.source}|${PATTERN.source}`, "g");

/** Stands for the name of a class's field or method. */
const MEMBER = "this.__member__";

/** A brace, or a name that declares a member if it stands directly in the body of a class. */
const BRACE_OR_MEMBER = new RegExp(
  String.raw`[{}]|(?<=(?:[{};\n]|\b(?:static|get|set|async)\s)\s*)(?<!=\s*)` +
    String.raw`#?${NAME.source}(?=\s*[=;(])`,
  "gu",
);

/** A name that is neither a field of something, nor a key in an object. */
const VARIABLE = new RegExp(
  String.raw`(?<![#\p{L}\p{N}_$]|(?<!\.\.)\.)(?!(?<=[{,]\s*)[\w$]+\s*:)${NAME.source}`,
  "gu",
);

/** The default value of a parameter. It uses variables, and declares none. */
const DEFAULT_VALUE = /=(?!>)[^,)}]*/g;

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
const CALLS = new RegExp(`${PLACE}${CHANGING_CALL}`, "gu");
const WRITES = [
  new RegExp(`${PLACE}${OPERATOR}`, "gu"),
  new RegExp(String.raw`(?:\+\+|--|\bdelete\s)${PLACE}`, "gu"),
];

/** Words that can look like the target of a write. */
const KEYWORDS = ["this", "super", "return", "else", "Reflect"];

/** Lists the outside variables that the code reads or writes. The list may include keywords. */
export function listOutsideNames(source: string): string[] {
  return listNames(source, (code) => code.match(VARIABLE) ?? []);
}

/**
 * Lists the outside variables that the code changes, unless it does so through an alias.
 *
 * @param isCollection says whether methods such as `add` change a variable.
 */
export function listOutsideWrites(
  source: string,
  isCollection: (name: string) => boolean = () => true,
): string[] {
  return listNames(source, (code) => {
    const writes = WRITES.flatMap((pattern) => [...code.matchAll(pattern)]);
    const calls = [...code.matchAll(CALLS)].filter(([, name]) => isCollection(name));
    return [...calls, ...writes].map(([, name]) => name);
  });
}

/** Takes the members of a class one by one, since a parameter of one hides nothing in another. */
function listNames(source: string, find: (code: string) => readonly string[]): string[] {
  const members = simplify(source).split(MEMBER).map((code) => `${MEMBER} ${code}`);
  return [...new Set(members.flatMap((code) => withoutOwnNames(find(code), code)))];
}

/** Removes comments, the text of strings and regular expressions, and the names of a class's fields and methods. */
function simplify(source: string): string {
  const code = source.replace(
    TEXTS,
    (text, quote) => quote === "`" ? `(${text.match(/(?<=\$\{)[^{}"'`]*/g) ?? ""})+""` : '""',
  );
  if (!/^class\b/.test(code)) return code;
  let depth = 0;
  return code.replace(BRACE_OR_MEMBER, (text) => {
    if (text === "{") depth++;
    else if (text === "}") depth--;
    else if (depth === 1) return MEMBER;
    return text;
  });
}

function withoutOwnNames(names: readonly string[], code: string): string[] {
  const declarations = DECLARATIONS.flatMap((pattern) => code.match(pattern) ?? [])
    .map((declaration) => declaration.replace(DEFAULT_VALUE, ""));
  const ownNames = new Set([...KEYWORDS, ...declarations.join(" ").match(NAME) ?? []]);
  return names.filter((name) => !ownNames.has(name));
}
