/** Keeps a question on its command, node or entry. This only chooses among the recorded facts. */
import { toJson } from "@/engine/world/to_json.ts";
import { type Code, findChild, isInside, listAroundInFunction } from "../recording/code_tree.ts";
import type { Recording, Report, Request, Turn } from "../recording/recording.ts";

export class Subject {
  readonly isCommand: boolean;
  /** Its name, and the ids of the requests that carry it. */
  readonly #own: readonly string[];
  /** The other commands or nodes of the run. */
  readonly #others: ReadonlySet<string>;

  /** @param name the id of a command or node, a field that identifies a command, or the index of an entry. */
  constructor(readonly name: string, { turns }: Recording) {
    const all = turns.flatMap(({ input }) => input.kind === "command" ? input.command : []);
    const nodes = turns.map(({ node }) => node);
    const isId = /^\d+$/.test(name) || nodes.includes(name) || all.some(({ id }) => id === name);
    const [key = "id"] = all.flatMap(({ body }) => Object.entries(Object(body)))
      .find(([, value]) => value === name && !isId) ?? [];
    const commands = all.map(({ id, body }) => [String(Object(body)[key] ?? id), id]);
    const own = commands.filter(([each]) => each === name).flat();
    this.isCommand = own.length > 0;
    this.#own = [name, ...own];
    const names = this.isCommand ? commands.flat() : nodes.includes(name) ? nodes : [];
    this.#others = new Set(names.filter((each) => !this.#own.includes(each)));
  }

  /** Returns whether a call of the context has another command, receiver or index as its target. */
  isOtherTarget(call: Report): boolean {
    return listRequests(call).some(({ kind, name }) =>
      kind === "apply"
        ? /^\d+$/.test(this.name) && Number(name) < Number(this.name)
        : this.#others.has(String(name))
    );
  }

  /** Returns whether code ran for another subject. The innermost round or call that names one decides. */
  isOther(report: Report): boolean {
    if (this.isOtherTarget(report)) return true;
    const { input, node } = report.frame.turn;
    const levels = [listStrings(listRequests(report).map(({ effect }) => effect))];
    let place: Report | undefined = report;
    while (place !== undefined) {
      const names = listRound(place).map(({ value }) => /^"(.*)"$/.exec(value.brief)?.[1] ?? "");
      // A round starts with the variable of its loop.
      levels.push(names.slice(0, 1), names);
      place = place.frame.caller?.reports[place.frame.callerPlace - 1];
    }
    if (this.isCommand) levels.push(listStrings(input));
    const deciding = levels.find((names) =>
      names.some((name) => this.#own.includes(name) || (name !== node && this.#others.has(name)))
    );
    return deciding !== undefined && !this.#isNamedIn(deciding);
  }

  isOtherDelivery({ input }: Turn): boolean {
    return input.kind === "deliver" && this.isOtherMessage(input.message);
  }

  isOtherMessage(message: unknown): boolean {
    const names = this.isCommand ? listStrings(message) : [];
    return !this.#isNamedIn(names) && names.some((name) => this.#others.has(name));
  }

  #isNamedIn(names: readonly string[]): boolean {
    return names.some((name) => this.#own.includes(name));
  }
}

/** Returns the strings in some data. */
export function listStrings(data: unknown): string[] {
  const collect = (part: unknown): string[] =>
    typeof part === "string" ? [part] : Object.values(part ?? {}).flatMap(collect);
  return collect(toJson(data));
}

/** Returns the variable that starts each round of the innermost loop over a collection around some code. */
export function findLoopVariable(code: Code): Code | undefined {
  const inner = listAroundInFunction(code).find(({ role, parent }) =>
    role !== "subject" && parent?.kind === "loop" && findChild(parent, "target")
  );
  return findChild(inner?.parent, "target");
}

/** Returns the reports of a round or call up to one of them, without the loops that have ended. */
function listRound({ code, frame, place }: Report): Report[] {
  const variable = findLoopVariable(code);
  const reports = frame.reports.slice(0, place + 1);
  return reports.slice(Math.max(0, reports.findLastIndex((each) => each.code === variable)))
    .filter((each) => isInside(code, findLoopVariable(each.code)?.parent ?? code));
}

function listRequests(call: Report): Request[] {
  return call.frame.turn.requests.filter((each) =>
    each.call === call && ["send", "reply", "apply"].includes(each.kind)
  );
}
