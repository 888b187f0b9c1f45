/** Hints for the usual exceptions of both languages, recognized by their texts. */

interface ExceptionKind {
  /** Matches the texts of V8, SpiderMonkey and JavaScriptCore, or that of Python. */
  readonly pattern: RegExp;
  /** @param name the pattern's first group that has matched. */
  readonly hint: (name: string) => string;
  /** True if a value is missing. The exercise may know which values can be. */
  readonly isMissingValue?: true;
}

/** Python's words for those of other languages. */
const PYTHON_WORDS: Readonly<Record<string, string>> = {
  this: "self",
  true: "True",
  false: "False",
};

const KINDS: readonly ExceptionKind[] = [
  {
    pattern: /NameError: name '(this|true|false|null|undefined|nil|none)' is not defined/,
    hint: (name) => `In Python, write \`${PYTHON_WORDS[name] ?? "None"}\` for \`${name}\`.`,
  },
  {
    pattern: /(\w+)\(\) (?:takes|missing).*The simulator passes the arguments/,
    hint: (name) =>
      `Give \`${name}\` the parameters that \`api.py\` describes. In a class, \`self\` comes first.`,
  },
  {
    pattern: /NameError: name '([A-Z]\w*)' is not defined/,
    hint: (name) => `If \`${name}\` is in \`api.py\`, import it: \`from api import ${name}\`.`,
  },
  {
    pattern: /NameError: name '(\w+)' is not defined|UnboundLocalError: [^']*'(\w+)'/,
    hint: (name) =>
      name === "self"
        ? "A method needs `self` as its first parameter."
        : `Nothing has set or imported \`${name}\` here. If you mean a field, write \`self.${name}\`.`,
  },
  {
    pattern: /ReferenceError: (?:([\w$]+) is not defined|Can't find variable: ([\w$]+))/,
    hint: (name) =>
      `No \`const\` or \`let\` declares \`${name}\` here. If you mean a field, write \`this.${name}\`.`,
  },
  {
    pattern: /Context\.random\(\) takes/,
    hint: () =>
      "`context.random()` takes no arguments, and returns a number from 0 to 1. For one from " +
      "`low` to `high`, write `low + (high - low) * context.random()`.",
  },
  {
    pattern: /Context\.(\w+)\(\) (?:takes|missing|got)/,
    hint: (name) => `Compare your call of \`context.${name}\` with its parameters in \`api.py\`.`,
  },
  {
    pattern: /(\w+)\.__init__\(\) (?:takes|missing|got)/,
    hint: (name) => `Compare the arguments of \`${name}(...)\` with the fields that it declares.`,
  },
  {
    pattern: /\w\.(\w+)\(\) takes \d+ positional/,
    hint: (name) =>
      `Python passes the object itself to \`${name}\` as well. Is \`self\` its first parameter, ` +
      "followed by one for each argument?",
  },
  {
    pattern: /'NoneType' object has no attribute '(\w+)'/,
    hint: (name) => `The value before \`.${name}\` is \`None\`. Where should it have been set?`,
    isMissingValue: true,
  },
  {
    pattern: /TypeError: .*NoneType/,
    hint: () => "One of the values is `None`. Where should it have been set?",
    isMissingValue: true,
  },
  {
    pattern: /It is not a dict: /,
    hint: () => "A dataclass has attributes, not keys. For its class, test `isinstance`.",
  },
  {
    pattern: /AttributeError: '\w+' object has no attribute '(\w+)'/,
    hint: (name) =>
      `Check the spelling of \`${name}\`, and the type of the object before it. A field of your ` +
      "own must be set before it is read, best in `__init__`.",
  },
  {
    pattern: /KeyError\b/,
    hint: () => "A dict lacks this key. If that is normal, use `.get(key, default)`, or test `in`.",
    isMissingValue: true,
  },
  {
    pattern: /IndexError\b/,
    hint: () => "The list is shorter than this position needs. Its first item has position 0.",
    isMissingValue: true,
  },
  {
    pattern: /unhashable type/,
    hint: () => "A list, dict or set cannot be a key, or an item of a set. Use a tuple.",
  },
  {
    pattern: /changed size during iteration/,
    hint: () => "The loop changes what it goes through. Loop over a copy, such as `list(items)`.",
  },
  {
    pattern: /FrozenInstanceError/,
    hint: () => "This object is frozen. Create a new one, for example with `dataclasses.replace`.",
  },
  {
    pattern: /unsupported operand type|not supported between instances/,
    hint: () => "The operator does not work on these two types. Print both values to see them.",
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
];

/** The advice for an exception. */
export interface ExceptionHint {
  readonly text: string;
  readonly isMissingValue: boolean;
}

/** Returns undefined for other exceptions, such as those of the context, which explain themselves. */
export function findExceptionHint(exceptionText: string): ExceptionHint | undefined {
  for (const { pattern, hint, isMissingValue = false } of KINDS) {
    const match = pattern.exec(exceptionText);
    if (match === null) continue;
    return { text: hint(match.slice(1).find(Boolean) ?? ""), isMissingValue };
  }
}
