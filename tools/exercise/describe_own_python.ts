import { WORKING_MODULES } from "@/languages/python/modules.ts";

/** Python code for a constructor's argument, by the start of its type. Default: a mock. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  Context: "context",
  NodeId: '"n1"',
  Random: "lambda: 0.5",
  list: "[]",
};
/** Python code for the result of a context's method, by its type. Default: a mock. */
const RESULTS: Readonly<Record<string, string>> = {
  Any: "None",
  bool: "True",
  float: "0.5",
  int: "1",
};

/** Returns the end of the README in a folder for Python, as Markdown. */
export function describeOwnPython(api: string, starter: string): string {
  const mockAdvice = api.includes("class Context(")
    ? "\nThe mock stands in for the simulator: it records what your program sends, and delivers\n" +
      "nothing. Set a method's `return_value` to choose its answer.\n"
    : "";
  const clockAdvice = api.includes("def now(")
    ? "`time` and `datetime` read the same clock as `context.now()`."
    : "This exercise has no context with a clock, so `time.time()` is always 0.";
  return `
## Python and its modules

The checks bring their own Python 3.14, so you don't have to install one. Your program is a single
file. It can use \`api\` and these modules:

${wrap(WORKING_MODULES.map((name) => `\`${name}\``).join(", "))}

You can import the rest of the standard library too, but most of its functions raise an error
when called. So does a call that would open a file or a connection, sleep or start a thread. You
can't use \`eval\` or the event loop of \`asyncio\`, or install packages.

\`random\` and \`uuid\` draw from the simulator's seed, so runs repeat.
${clockAdvice}

Whatever you \`print\` or log appears under the steps of a failing run.

## Debug with your own Python

\`api.py\` and the starter also run on any Python from 3.10 on, where you can use \`breakpoint()\` or
your editor's debugger. Save this next to them as \`try_it.py\`, and run \`python3 try_it.py\`:

\`\`\`python
${writeExample(api, starter)}
\`\`\`

If your constructor takes more arguments, add them. Then call your code with the values from a
failing run.
${mockAdvice}`;
}

/** Returns a script that creates each class that the API asks for, and shows its state. */
function writeExample(api: string, starter: string): string {
  const context = findClassBody(api, "Context");
  const names = [...api.matchAll(/\bclass\s+named\s+(\w+)/g)].map(([, name]) => name);
  const functions = [...starter.matchAll(/^def (\w+)\(\)/gm)].map(([, name]) => name);
  const body = [
    ...context === undefined ? [] : [writeContext(context)],
    ...names.map((name) => writeInstance(name, findClassBody(starter, name) ?? "")),
    ...functions.map((name) => `print(program.${name}())`),
    ...context === undefined ? [] : ["print(context.mock_calls)"],
  ].join("\n\n");
  const mockImport = body.includes("mock.") ? "from unittest import mock\n\n" : "";
  const apiImport = context === undefined ? "" : "import api\n";
  return `${mockImport}${apiImport}import program\n\n${body}`.trim();
}

function writeContext(body: string): string {
  const results = [...body.matchAll(/def (\w+)\([^)]*\) -> (\w+):/g)]
    .filter(([, , type]) => Object.hasOwn(RESULTS, type))
    .map(([, name, type]) => `context.${name}.return_value = ${RESULTS[type]}`);
  // The first name is that of the controller where there are groups.
  const ids = body.includes("id: GroupId") ? ["n2", "n3", "n4"] : ["n1", "n2", "n3"];
  return [
    "context = mock.create_autospec(api.Context, instance=True)",
    `context.id = "${ids[0]}"`,
    `context.peers = ["${ids[1]}", "${ids[2]}"]`,
    ...results,
  ].join("\n");
}

function writeInstance(name: string, body: string): string {
  const variable = name.replace(/(?<=[a-z])(?=[A-Z])/g, "_").toLowerCase();
  const parameters = body.match(/def __init__\(([^)]*)\)/)?.[1] ?? "";
  const values = [...parameters.matchAll(/: (\w+)/g)]
    .map(([, type]) => Object.hasOwn(ARGUMENTS, type) ? ARGUMENTS[type] : "mock.Mock()");
  return [
    `${variable} = program.${name}(${values.join(", ")})`,
    ...body.includes("def on_start(") ? [`${variable}.on_start()`] : [],
    `print(vars(${variable}))`,
  ].join("\n");
}

function findClassBody(source: string, name: string): string | undefined {
  return source.match(new RegExp(`^class ${name}\\b.*\\n((?: .*\\n|\\n)*)`, "m"))?.[1];
}

/** Breaks a text into lines as wide as those of the tasks. */
function wrap(text: string): string {
  return text.replace(/(.{1,100})(?: |$)/g, "$1\n").trimEnd();
}
