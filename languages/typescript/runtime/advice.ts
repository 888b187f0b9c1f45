/** What to write instead of the syntax and the globals that programs cannot use. */

export type Topic = keyof typeof ADVICE;

/** The advice for an exercise without a context. It must be true of those with one, too. */
const NO_WAITING = "The simulator calls your code, and each call runs to its end without waiting.";

/** Lines of code are indented, and short enough for a phone. */
const ADVICE = {
  ownFile: `Your program is one file. Paste the code of your other files into it, above its \
first use, and delete these lines. Only types can be imported:
  import type { … } from "./api.ts";`,
  package: `There are no packages here, and no modules of Node or Deno. Write the few lines that \
you need, or paste them into your file. For example, call a method instead of emitting an event, \
and instead of \`assert(ok)\`, write:
  if (!ok) throw new Error("…");`,
  require: `Your program is one file, without packages. Paste the code that you need into it, \
above its first use, and delete these calls.`,
  exports: `Write \`export\` before each class or function that api.ts asks for:
  export class … {`,
  namespace: "Move its contents to the top level of the file.",
  timer: `${NO_WAITING} Do the work right away:
  this.work();`,
  async: `${NO_WAITING} Delete \`async\` and \`await\`, and return values instead of promises:
  const result = this.work();`,
  using: `Clean up in a \`finally\` block:
  try { … } finally { thing.close(); }`,
  code: `Code cannot be made from text. Read data with \`JSON.parse(text)\`, and call a method by \
its name with \`this[name]()\`.`,
  random: `Draw from \`Math.random\`, which the simulator can repeat:
  Math.random().toString(36).slice(2)`,
  floats: `Use an ordinary array:
  new Array(length).fill(0)`,
  host: `A program runs in a sandbox, without files, a network or an environment. Use constants \
for settings, and \`console.log\` for output.`,
  other: "A program has only a part of JavaScript. Use plain objects, arrays, Maps and Sets.",
  decorator: `Delete it, and call a helper inside the method instead:
  update() {
    return logged(() => { ... });
  }`,
  meter: "Choose another name.",
};

const CONTEXT_ADVICE: Partial<Record<Topic, string>> = {
  timer: `Use the context's timers. Each has a name, and setting it again replaces it:
  this.context.setTimer("tick", 50);
  this.context.clearTimer("tick");
Move the callback's code to the method \`onTimer\`. To repeat it, set the timer again there:
  onTimer(name: string) {
    if (name === "tick") this.tick();
  }`,
  async: `A handler runs to its end, and cannot wait. Delete \`async\`, and split the function at \
each \`await\`. Keep what you need in a field, send the request, and return:
  this.replies = new Map();
  this.context.send(peer, request);
Continue when the reply arrives, or in \`onTimer\` after a delay:
  onMessage(from, message) {
    // If it answers that request:
    this.replies.set(from, message);
  }`,
  host: `${ADVICE.host} To reach another node, write:
  this.context.send(peer, message);`,
};

/** @param hasContext true if the program's class gets a context, with timers and messages. */
export function advise(topic: Topic, hasContext: boolean): string {
  return (hasContext ? CONTEXT_ADVICE[topic] : undefined) ?? ADVICE[topic];
}
