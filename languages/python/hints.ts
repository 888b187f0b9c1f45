import type { LanguageHints } from "../language.ts";

/** Python's words for those of other languages. */
const PYTHON_WORDS: Readonly<Record<string, string>> = {
  this: "self",
  true: "True",
  false: "False",
};

export const PYTHON_HINTS: LanguageHints = {
  exceptions: [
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
        `Check the spelling of \`${name}\`, and the type of the object before it. Set each of ` +
        "your fields before you read it, ideally in `__init__`.",
    },
    {
      pattern: /KeyError\b/,
      hint: () =>
        "A dict lacks this key. If that is normal, use `.get(key, default)`, or test `in`.",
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
      hint: () =>
        "This object is frozen. Create a new one, for example with `dataclasses.replace`.",
    },
    {
      pattern: /unsupported operand type|not supported between instances/,
      hint: () => "The operator does not work on these two types. Print both values to see them.",
    },
    {
      pattern: /'int' object is not iterable/,
      hint: () =>
        "A loop needs a collection, not a number. To count up to `n`, loop over `range(n)`.",
    },
  ],
};
