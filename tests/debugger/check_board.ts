/** Compares every cell of a run's board with the fields that the nodes have in a replay. */
import { isDeepStrictEqual } from "node:util";
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import { scenarioOfRun } from "@/engine/suite.ts";
import { selectProgramFields } from "@/engine/world/provided_code.ts";
import { describeNode, Recorder } from "@/engine/world/recorder.ts";
import { fillBoard } from "@/explanations/board/fill_board.ts";
import { fitBoard } from "@/explanations/board/fit_board.ts";
import { planBoard } from "@/explanations/board/plan_board.ts";
import type { Failure } from "./check_debugger.ts";

/** A phone, a laptop, and a width at which nearly all columns fit. */
const WIDTHS = [390, 730, 4000];
/** Of a longer run, this many steps are checked, evenly spread. */
const STEPS_MAX = 30;
const CONSTANTS = {
  None: /^(null|undefined)$/,
  True: /^true$/,
  False: /^false$/,
  nan: /^NaN$/,
  inf: /Infinity$/,
};

export function checkBoard(failure: Failure, fill = fillBoard): string[] {
  const { claim } = failure;
  const { events } = claim.trace;
  const witness = { events, read: watchFields(failure) };
  const plan = planBoard(claim);
  const stride = Math.ceil(events.length / STEPS_MAX);
  const steps = [
    0,
    ...events.map(({ step }) => step).filter((step) => (events.length - step) % stride === 0),
  ];
  return WIDTHS.flatMap((width) => {
    const layout = fitBoard(plan, width);
    const boards = steps.map((step) => fill(layout, step));
    const widths = boards.map(({ tables }) =>
      tables.map(({ headers }) => headers.map((each) => each.widthPx))
    );
    const isTooWide = widths[0].some((each) =>
      each.reduce((sum, px) => sum + px, layout.namesPx) > width
    );
    return [
      ...new Set(widths.map(String)).size > 1 || isTooWide
        ? [`the columns move or overflow at ${width}`]
        : [],
      ...boards.flatMap((board, place) => checkStep(board, { ...witness, step: steps[place] })),
    ];
  });
}

/** Returns a function that gives a part of the program's fields after a step. */
function watchFields({ suite, seed, load, claim }: Failure) {
  const { provided } = claim.trace;
  const guest = load();
  const sights = [];
  const look = (world, index) => {
    const node = world.nodes[index];
    const fields = selectProgramFields(provided?.[node], describeNode(guest, world, index));
    sights.push({ node, step: world.step, fields });
  };
  const recorder = new class extends Recorder {
    afterHandler(world, index) {
      if (world.step > 0 && world.step <= claim.trace.events.length) look(world, index);
      super.afterHandler(world, index);
    }
  }(guest);
  const scenario = scenarioOfRun(findPlan(suite, claim).plan, claim.seed);
  const runContext = { guest, seed, slug: suite.slug, stats: {} };
  const monitor = findPlan(suite, claim).check.monitor?.(runContext, scenario);
  const monitors = monitor ? [monitor] : [];
  const world = createWorld({ runContext, scenario, seed: claim.seed, monitors, recorder });
  world.nodes.forEach((_, index) => look(world, index));
  replay(world, claim.schedule);
  return (node, step, path) => {
    const isOwn = (sight) => sight.node === node || (provided?.[node]?.isShared && sight.step > 0);
    return path.reduce(
      readKey,
      sights.findLast((each) => each.step <= step && isOwn(each))?.fields,
    );
  };
}

function readKey(data, key) {
  const cutCount = Number(/^… (\d+) more$/.exec(Array.isArray(data) && data[0])?.[1] ?? 0);
  if (typeof data !== "object" || data === null) return undefined;
  return cutCount > 0 ? data[key - cutCount + 1] : Object.hasOwn(data, key) ? data[key] : undefined;
}

function checkStep({ tables }, context) {
  return tables.flatMap(({ headers, rows }) =>
    rows.flatMap((row) =>
      row.cells.flatMap((cell, place) =>
        cell.values.flatMap((value) => {
          const complaint = checkValue(value, { ...context, row, header: headers[place] });
          return complaint
            ? `board, step ${context.step}, ${row.name}, ${value.title}: ${complaint}`
            : [];
        })
      )
    )
  );
}

function checkValue(value, context) {
  const { read, step, row, header } = context;
  if (value.kind === "absent" && !row.isDisk && header.index === undefined) {
    const real = read(row.node, step, [...header.group.split(".").filter(Boolean), header.name]);
    return real !== undefined && "it exists";
  }
  // A long trace leaves out values, and the board then shows "…".
  if (value.findOrigin === undefined || value.title.includes("…")) return;
  const origin = value.findOrigin();
  if (origin.step > step || (value.change && origin.step !== step)) return "wrong step";
  if (origin.place !== "field") return checkEffect(value, origin, context);
  const readAt = (at) => read(origin.node, at, origin.path);
  const real = readAt(origin.step - Number(value.change === "removed"));
  if (!isUnderHeader(origin, context)) return `it is not under ${header.group} ${header.name}`;
  if (!showsValue(value, real, origin.path)) return `"${value.text}" is ${JSON.stringify(real)}`;
  const isRestart = context.events[origin.step - 1]?.kind === "restart";
  // The earlier value may be in the cut part of a map, or in a step that a long trace has abridged.
  const isOmitted = ({ path, after }) => after === "…" && path.endsWith(origin.path.join("."));
  const wasCut = "…" in Object(read(origin.node, step - 1, origin.path.slice(0, -1))) ||
    (!value.change && origin.step === step &&
      context.events.some(({ changes }) => changes.some(isOmitted)));
  if (origin.step === step && step > 0 && !value.change && !isRestart && !wasCut) {
    return "its change is not marked";
  }
  if (value.kind === "plain") return checkLastChange(readAt, origin.step, { step, isRestart });
  const items = Object.values(read(origin.node, step, origin.path.slice(0, -1)) ?? {});
  return value.change !== "removed" && !items.some((item) => isDeepStrictEqual(item, real)) &&
    "it is gone";
}

function isUnderHeader({ node, path }, { row, header: { group, name } }) {
  const text = path.join(".");
  if (group === `${node}’s`) {
    return path.includes(row.node) && text.includes(name.split(".").at(-1));
  }
  const start = group.endsWith(",") ? group.slice(0, -1) : group || name;
  return node === row.node || row.name === "monitor" ? text.startsWith(start) : false;
}

function checkLastChange(readAt, changeStep, { step, isRestart }) {
  const real = readAt(changeStep);
  if (changeStep > 0 && !isRestart && isDeepStrictEqual(readAt(changeStep - 1), real)) {
    return `step ${changeStep} does not change it`;
  }
  const laterSteps = Array.from(
    { length: Math.min(50, step - changeStep) },
    (_, back) => step - back,
  );
  return laterSteps.some((at) => !isDeepStrictEqual(readAt(at), real)) && "it changes later";
}

/** A timer or a saved value must come from an effect that nothing has undone since. */
function checkEffect(
  value,
  { place, path: [name, ...inner], step: setStep },
  { events, step, row },
) {
  if (setStep === 0 || value.change === "removed") return;
  const kinds = place === "timer" ? ["setTimer", "clearTimer"] : ["save", "write"];
  const own = events.slice(0, step).filter(({ node }) => node === row.node);
  const isAbout = (effect) => effect.name === name && kinds.includes(effect.kind);
  const last = own.findLast(({ effects }) => effects.some(isAbout));
  const effect = last?.effects.findLast(isAbout);
  const later = own.filter((event) => event.step > (last?.step ?? 0));
  const hasCrashed = last?.torn || later.some(({ kind, torn }) => kind === "crash" || torn);
  if (place === "timer") {
    const hasFired = later.some(({ kind, payload }) => kind === "fire" && payload === name);
    return (effect?.kind !== "setTimer" || hasCrashed || hasFired) && "it is not pending";
  }
  const mayBeUndone = effect?.kind === "write" && hasCrashed;
  const saved = inner.reduce(readKey, events[setStep - 1].effects.findLast(isAbout)?.payload);
  return !mayBeUndone && !showsValue(value, saved, [name, ...inner]) &&
    `${JSON.stringify(saved)} is saved`;
}

/** A plain value must be exact. Of any other, each word must be in the data, or name its type. */
function showsValue({ text, term, kind }, real, path) {
  if (real === undefined) return false;
  if (typeof real === "number" && !text.includes(":")) {
    return Math.abs(Number(/-?[\d.e+]+\)?$/.exec(text)[0].replace(")", "")) - real) <=
      (text[0] === "≈" ? 0.005 : 0);
  }
  const splitWords = (all) => all.match(/[\p{L}\d]+/gu) ?? [];
  const words = splitWords(`${path.at(-1)} ${path.slice(-2)} ${JSON.stringify(real)}`);
  const shown = splitWords(
    text.replace(/≈-?[\d.e+]+|[\w.]+(?=\()|\\u\w+|(?<=\d)\.0\b/g, "").replace(
      kind === "entry" ? /^no-op$/ : /^$/,
      "",
    ),
  );
  const hasTerm = term === undefined || Object.values(real).includes(term);
  const hasCommand = kind !== "entry" ||
    !Object.values(real).some((part) =>
      typeof part?.body === "number" && text !== String(part.body)
    );
  return hasTerm && hasCommand &&
    shown.every((word) =>
      words.some((each) => each === word || each === `${word}n` || CONSTANTS[word]?.test?.(each))
    );
}
