import { canonicalText } from "../monitors/canonical_text.ts";
import { ValueDraws } from "../schedulers/swarm/value_draws.ts";
import type { Data } from "../types.ts";
import { Random } from "../world/random.ts";
import { type Body, declareField, type Field, type ServiceDescription } from "./description.ts";
import { isRead, type Outcome, SingleCopy } from "./single_copy.ts";

/** Share of a read's values that an update has had. Other keys would show nothing. */
const READ_REPEATED_SHARE = 0.9;
/** By run: share of an update's values that return to an earlier one, as in x, y, x. */
const UPDATE_REPEATED_SHARES = [0, 0.4, 0.9];

/** Draws the commands of one run. Fields with the same kind of values share them. */
export class CommandDraws {
  readonly reads: readonly string[];
  readonly updates: readonly string[];
  readonly #description: ServiceDescription;
  readonly #random: Random;
  readonly #values: ValueDraws;
  readonly #repeatedShare: number;
  readonly #sources = new Map<string, { readonly draw: () => Data; readonly used: Data[] }>();

  constructor(description: ServiceDescription, random: Random, values?: ValueDraws) {
    this.#description = description;
    this.#random = random;
    this.#values = values ?? new ValueDraws(random, { literals: [], timerDelaysMs: [] });
    this.#repeatedShare = random.pick(UPDATE_REPEATED_SHARES);
    this.reads = Object.keys(description.reads ?? {});
    this.updates = Object.keys(description.updates);
  }

  draw(op: string): Body {
    const fields = Object.entries(this.#description.commands[op])
      .map(([name, field]) => [name, this.#drawValue(field, isRead(this.#description, op))]);
    const body = { op, ...Object.fromEntries(fields) };
    this.remember(body);
    return body;
  }

  /** Draws a command about the same things as the first ones, such as the same key. */
  drawAlike(op: string): Body {
    const fields = Object.entries(this.#description.commands[op]).flatMap(([name, field]) => {
      const { used } = this.#findSource(field);
      return used.length === 0 || ("isUnique" in field && field.isUnique) ? [] : [[name, used[0]]];
    });
    return { ...this.draw(op), ...Object.fromEntries(fields) };
  }

  /** Counts the values of a command as used. */
  remember(body: Body): void {
    if (isRead(this.#description, body.op)) return;
    for (const [name, field] of Object.entries(this.#description.commands[body.op])) {
      this.#findSource(field).used.push(body[name]);
    }
  }

  #drawValue(field: Field, isForRead: boolean): Data {
    const { draw, used } = this.#findSource(field);
    const isUnique = "isUnique" in field && field.isUnique && !isForRead;
    const repeatedShare = isForRead ? READ_REPEATED_SHARE : this.#repeatedShare;
    const others = isForRead ? used : used.filter((value) => value !== used.at(-1));
    if (!isUnique && others.length > 0 && this.#random.chance(repeatedShare)) {
      return this.#random.pick(others);
    }
    let value = draw();
    while (isUnique && used.includes(value)) value = draw();
    return value;
  }

  #findSource(field: Field): { readonly draw: () => Data; readonly used: Data[] } {
    const key = canonicalText(field);
    if (!this.#sources.has(key)) {
      const declared = declareField("", field);
      const draw = (): Data => {
        if ("choices" in declared) return this.#random.pick(declared.choices);
        return "min" in declared ? this.#values.number(declared) : this.#values.text(declared);
      };
      this.#sources.set(key, { draw, used: [] });
    }
    return this.#sources.get(key)!;
  }
}

const SAMPLE_LENGTH = 12;
const LONG_SAMPLE_LENGTH = 400;

/** Runs the model on some random series of commands. Returns the outcomes of each command. */
export function sampleOutcomes(
  description: ServiceDescription,
  seriesCount: number,
): Map<string, Outcome[]> {
  const ops = Object.keys(description.commands);
  const outcomes = new Map(ops.map((op) => [op, [] as Outcome[]]));
  for (let seed = 0; seed < seriesCount; seed++) {
    const random = new Random(seed, "sample");
    const draws = new CommandDraws(description, random);
    const copy = new SingleCopy(description);
    let state = copy.initial;
    // Some answers need a large state, such as that of a full buffer.
    const isLong = seed % 20 === 19;
    const favorite = random.pick(ops);
    for (let count = isLong ? LONG_SAMPLE_LENGTH : SAMPLE_LENGTH; count > 0; count--) {
      const op = isLong && random.chance(0.8) ? favorite : random.pick(ops);
      const outcome = copy.run(state, draws.draw(op));
      outcomes.get(op)!.push(outcome);
      state = outcome.next;
    }
  }
  return outcomes;
}
