/** Checks answers about the collections in a node's fields, against the states that the trace has. */
import type { Link } from "@/debugger/protocol.ts";
import type { Random } from "@/engine/world/random.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { applyChange } from "@/explanations/state/apply_change.ts";
import type { Turn, Witness } from "./witness_run.ts";

const FIELD = "(?:this|self)\\.(#?\\w+)";
const SIZE = new RegExp(`^(?:${FIELD}\\.(?:size|length)|len\\(${FIELD}\\))$`);
const LOOKUP = new RegExp(`^${FIELD}(?:\\[[^[\\]:]+\\]|\\.get\\([^,()]+\\))$`);

export interface CollectionRead {
  readonly step: number;
  readonly id: number;
  /** Returns a complaint about the answer to "Why this value?". */
  check(links: readonly Link[]): string | undefined;
}

/** Draws two reads of a size or a part, in steps that leave their collection as it is. */
export function drawCollectionReads(witness: Witness, random: Random): CollectionRead[] {
  const { outline: { code, sites }, claim: { trace, culprit } } = witness;
  const turns = [...witness.turns.values()].filter(({ step }) =>
    step > 0 && step <= trace.events.length && step < culprit + 30
  );
  const reads = turns.slice(-60).flatMap((turn) =>
    turn.reports.slice(0, 300).flatMap(({ site }, id) => {
      const { start, end, role, kind } = sites[site];
      const text = code.slice(start, end);
      const field = (SIZE.exec(text) ?? LOOKUP.exec(text))?.slice(1).find(Boolean);
      const isRead = role !== "target" && role !== "object" &&
        (kind === "field" || kind === "call");
      return field && isRead ? { turn, id, field, isSize: SIZE.test(text) } : [];
    })
  );
  return random.shuffle(reads).values().take(12).flatMap(({ turn, id, field, isSize }) => {
    const ages = listAges(witness, turn, field);
    const key = turn.reports[id - 1].text;
    const check = (links) =>
      isSize ? checkSize(links, ages) : checkLookup(links, key, ages.get(key.replaceAll('"', "")));
    return ages?.size ? [{ step: turn.step, id, check }] : [];
  }).take(2).toArray();
}

/** Returns, by key or index, the step since which each part has been there. */
function listAges(
  witness: Witness,
  { node, step }: Turn,
  field: string,
): Map<string, number> | undefined {
  const { claim, run, outline: { code, sites } } = witness;
  const isEmptying = ({ site, text }) =>
    code.slice(sites[site].start, sites[site].end).replace(/^(this|self)\./, "") === field &&
    /(\[\]|\{\}|\(\))$/.test(text);
  const { field: owner, isShared } = claim.trace.provided?.[node] ?? {};
  // Other nodes change a shared object too.
  if (isShared) return undefined;
  let fields = claim.start?.find((each) => each.node === node)?.fields;
  let parts = [];
  for (
    const event of [
      { step: 0, changes: [] },
      ...run.events.slice(0, step).filter((each) => each.node === node),
    ]
  ) {
    if (event.kind === "restart" || witness.findTurn(node, event.step).reports.some(isEmptying)) {
      parts = [];
    }
    fields = event.changes.reduce(applyChange, fields);
    const collection = (owner ? fields?.[owner] : fields)?.[field];
    // A Map whose keys are no strings is a list of pairs.
    if (typeof collection === "string" || Array.isArray(collection?.[0])) return undefined;
    const before = parts;
    const old = [...parts];
    parts = Object.entries(collection ?? {}).map(([key, value]) => {
      const text = JSON.stringify(
        Array.isArray(collection) ? value : [key, typeof value === "object" || value],
      );
      const index = old.findIndex((each) => each.text === text);
      return { key, text, since: index < 0 ? event.step : old.splice(index, 1)[0].since };
    });
    // An item that changes inside would pass for a new one.
    if (
      event.changes.some(({ path }) =>
        new RegExp(`${field}\\.(…|\\d+\\.(?!term|command))`).test(path)
      )
    ) return undefined;
    if (event.step === step && JSON.stringify(before) !== JSON.stringify(parts)) return undefined;
  }
  return new Map(parts.map(({ key, since }) => [key, since]));
}

/** Each part needs a fact from its step, or one that sets it or the whole collection later. */
function checkSize(links: readonly Link[], ages: Map<string, number>): string | undefined {
  const says = (link: Link, pattern: RegExp) => pattern.test(formatSentence(link.sentence));
  if (links.some((link) => says(link, /left out/))) return undefined;
  const missing = [...ages].find(([key, since]) =>
    !links.some((link) =>
      link.step === since || (link.step! > since && (says(link, /^set /) || isNaN(+key)))
    )
  );
  return missing && `no fact for the part ${missing[0]} from step ${missing[1]}`;
}

function checkLookup(links: readonly Link[], key: string, since = 0): string | undefined {
  const [{ step, sentence, note } = { sentence: [] }] = links;
  const text = formatSentence(sentence);
  if (!/^(set|changed) /.test(text)) return undefined;
  const written = /^[#\w]+\[(".*?")\] = /.exec(String(note?.parts[0]))?.[1] ?? key;
  return step! < since || written !== key ? `not the last write of ${key}: ${text}` : undefined;
}
