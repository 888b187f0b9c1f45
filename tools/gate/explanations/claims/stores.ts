/** Claims about the commands and answers of a register or a key-value store. */
import { atMost, below, type Facts, matches, oneOf, type Pattern } from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

export const STORE_CLAIMS: readonly Claim[] = [
  claim(
    'the command "{id}" <(?=get|put|add|append){word}( \\S+ [+=] {number}>)?',
    ({ number, id, word }, run) =>
      run.list("command", { command: { body: { id, op: word } } }).map(({ command }) =>
        Object(command.body)
      ).some(({ amount, value }) => matches(amount ?? value, number)),
  ),
  claim(
    "At step {step}, {node} said that \\S+ is {value}",
    ({ node, step, value }, run) => run.has("reply", { node, step, result: value }),
  ),
  claim(
    'At step {step}, {node} (answered|confirmed) the command "{id}" <…>( with {value})?',
    ({ node, step, id, value }, run) => run.has("reply", { node, step, id, result: value }),
  ),
  claim(
    "at step {step}, {node} had answered the same command with {value}",
    ({ node, step, value }, run) => run.has("reply", { node, step, result: value }),
  ),
  claim(
    '({node}|it) had confirmed the command "{id}" <…> at step {step}',
    ({ node, step, id }, run) => run.has("reply", { node, step, id }),
  ),
  claim(
    "at step {earlier}, before (a|the) client asked (for the value )?at step {step}",
    ({ step, earlier }, run) => earlier < step && run.has("command", { step }),
  ),
  claim(
    'had sent the command "{id}" <…> at step {earlier}(, and again at step {step})?',
    ({ step, earlier, id }, run) =>
      [earlier, step].every((step) => run.has("command", { step, command: { body: { id } } })),
  ),
  claim(
    'fits the command "{id}" <…>, which was done at step {earlier} and … at step {step}',
    ({ step, earlier, id }, run) =>
      run.has("reply", { id, step: earlier }) &&
      run.has("command", { step, command: { body: { id } } }),
  ),
  claim(
    'At step {step}, … said that "?{word}"? is … clients had added only {number}',
    ({ step, number, word }, run) => sumAdds(run, step, { key: word }) === number,
  ),
  claim(
    'said that "?{word}"? is … for the value at step {step}. So … was at least {number}',
    ({ step, number, word }, run) =>
      sumAdds(run, step, {
        key: word,
        id: (id: string) => run.has("reply", { id, step: below(step) }),
      }) === number,
  ),
  claim(
    'a client sent the command "{id}" … {nodes}, and got no answer within {ms}',
    ({ nodes, id, ms }, run) =>
      run.list("command", { node: oneOf(nodes), command: { body: { id } } }).some(({ step }) =>
        !run.within(step, ms).has("reply", { id, node: oneOf(nodes) })
      ),
  ),
  claim(
    "{node} (read (\\S+ as )?|appended [^;]* and answered ){value} <steps? ({earlier} to )?{step}",
    ({ node, step, earlier, value }, run) =>
      run.has("reply", { node, step, result: value }) &&
      run.has("command", { step: earlier ?? step }),
  ),
  claim(
    "(wrote|added|appended|set \\S+ to) {value}[^;]* <(asked at )?steps? {step}",
    ({ step, value }, run) => run.has("command", { step, command: { body: value } }),
  ),
  claim(
    "{node} answered (the read of|a later read, which began at) step {step},? with [a-z ]*{value}",
    ({ node, step, value }, run) =>
      run.list("command", { step }).some(({ command: { id } }) =>
        run.has("reply", { node, id, result: value })
      ),
  ),
  claim(
    "{node} answered a read with {value} at step {step}",
    ({ node, step, value }, run) => run.has("reply", { node, step, result: value }),
  ),
  claim(
    "{node} had confirmed the newer value {value} before, at step {step}",
    ({ node, step, value }, run) =>
      run.list("reply", { node, step }).some(({ id }) =>
        run.has("command", { command: { id, body: { value } } })
      ),
  ),
  claim(
    "{node} still had not answered the {word} (of {value} )?of step {step}",
    ({ node, step, word, value }, run) =>
      run.list("command", { node, step, command: { body: { op: word, value } } }).some((
        { command: { id } },
      ) => !run.has("reply", { id })),
  ),
  claim(
    "{node} answered {id} twice: at step {earlier} and at step {step}",
    ({ node, step, earlier, id }, run) =>
      run.list("reply", { node, id, step: oneOf([earlier, step]) }).length >= 2,
  ),
  claim(
    "At step {step}, … was in view (?!1,){number}, and ({node} was its primary)?",
    ({ node, step, number }, run) =>
      matches(run.list("save", { node: "n1", step: atMost(step) }).at(-1)?.value, {
        view: { number, primary: node },
      }),
  ),
  claim(
    "replaced {node} at step {step}, because its pings were late",
    ({ node, step }, run) => !run.has("deliver", { step, from: node }),
  ),
];

/** Sums the distinct adds that clients had sent up to a step. */
function sumAdds(run: Facts, step: number, body: Pattern): number {
  const adds = run.list("command", {
    step: atMost(step),
    command: { body: { op: "add", ...body } },
  }).map(({ command }) => Object(command.body));
  const amountById = new Map(adds.map(({ id, amount }) => [id, amount]));
  return amountById.values().reduce((sum, amount) => sum + amount, 0);
}
