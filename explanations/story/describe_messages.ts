/** The sentences about the messages of a stalled run. Each says only what its data proves. */
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Exchange, LostMessage, RepeatedEvent, TalliedMessages } from "@/engine/types.ts";
import type { DataTypes, NodeId, Trace } from "@/engine/types.ts";
import { formatDataBriefly, nameMessageType, unwrapFields } from "../format_trace_data.ts";
import { joinSentences, mentionStep, type Sentence } from "../sentence.ts";

/** "n2 sent `Copy {view: 1}` to n3. It was lost at step 2, and never sent again." */
export function describeLoss(loss: LostMessage, trace: Trace): Sentence {
  const { from, to, payload, types, lostStep, earlierCount, laterCount } = loss;
  const type = nameMessageType(payload, types);
  const times = earlierCount === 0 ? ". It" : ` ${earlierCount + 1} times. None arrived. The last`;
  const others = laterCount === 1 ? "message had" : "messages had";
  return [
    `${nameNode(trace, from)} sent `,
    quoteMessage(payload, types),
    ` to ${nameReceivers(from, [to], trace)}${times} was lost at `,
    ...laterCount === 0 ? [mentionStep(lostStep, ","), " and never sent again."] : [
      mentionStep(lostStep, "."),
      " The later ",
      ...type === undefined ? [] : [{ code: type }, " "],
      `${others} other content.`,
    ],
  ];
}

/** "n1 sent `Accept` to n2 20 times, with 20 values of `ballot`. Every one was answered with ..." */
export function describeExchange(exchange: Exchange, trace: Trace): Sentence {
  const { from, to, count, payload, types, areEqual, varying } = exchange;
  const type = nameMessageType(payload, types);
  const times = `${count === 1 ? "once" : `${count} times`}${to.length > 1 ? " each" : ""}`;
  return joinSentences([
    [
      `${nameNode(trace, from)} sent `,
      areEqual ? quoteMessage(payload, types) : type === undefined ? "a message" : { code: type },
      ` to ${nameReceivers(from, to, trace)} ${times}`,
      ...varying ? [`, with ${varying.count} values of `, { code: varying.name }] : [],
      ...areEqual ? [] : quoteLast(splitMessage(payload).content, types),
      ".",
    ],
    describeAnswers(exchange, trace),
  ]);
}

function describeAnswers(exchange: Exchange, trace: Trace): Sentence {
  const { to, count, arrivalCount, answers, silence } = exchange;
  if (silence !== undefined) {
    const when = silence === "to the end" ? "back" : `when ${count === 1 ? "it" : "they"} arrived`;
    return [`${joinWords(to.map((node) => nameNode(trace, node)))} sent nothing ${when}.`];
  }
  if (answers.length === 0) return [];
  if (answers[0].count === arrivalCount) {
    const sentCount = count * to.length;
    const subject = sentCount === 1
      ? "It"
      : `Every one${arrivalCount < sentCount ? " that arrived" : ""}`;
    return [`${subject} was answered with `, ...describeAnswer(answers[0]), "."];
  }
  return [
    ...answers.flatMap((answer, index) => [
      index === 0
        ? `Of these, ${answer.count} ${answer.count === 1 ? "was" : "were"} answered with `
        : `, and ${answer.count} with `,
      ...describeAnswer(answer),
    ]),
    ".",
  ];
}

/** All answers of a kind have the same type and the same boolean fields. */
function describeAnswer({ payload, types, areEqual }: TalliedMessages): Sentence {
  if (areEqual) return [quoteMessage(payload, types)];
  const { type, content } = splitMessage(payload);
  if (type === undefined) return ["a message", ...quoteLast(content, types)];
  const fields = Object.entries(Object(content));
  const others = fields.filter(([, value]) => typeof value !== "boolean");
  const kind = Object.entries(Object(payload)).filter(([name]) =>
    !others.some(([other]) => other === name)
  );
  return [
    quoteMessage(Object.fromEntries(kind), types),
    ...quoteLast(Object.fromEntries(others), types),
  ];
}

/** Describes an event of an older stall, which has only a count and the last message. */
export function describeRepeat(repeat: RepeatedEvent, trace: Trace): Sentence {
  const { node, kind, from = node, payload, count, sends } = repeat;
  const name = nameNode(trace, node);
  const action = {
    deliver: [`${name} received ${count} messages of one type from ${nameNode(trace, from)}`],
    fire: [`${name} handled a timer ${count} times`],
    command: [`${name} got ${count} commands of one type`],
  }[kind];
  const send = sends.find(({ to }) => to === from) ?? sends.at(0);
  return [
    ...action,
    ". The last was ",
    kind === "fire" ? { code: String(payload) } : quoteMessage(payload),
    ...send === undefined
      ? [", and it sent nothing."]
      : [", and it sent ", quoteMessage(send.payload), ` to ${nameNode(trace, send.to)}.`],
  ];
}

function quoteLast(content: unknown, types?: DataTypes): Sentence {
  const text = formatDataBriefly(content, types);
  const code = types?.kind === "instance" ? unwrapFields(text, types) : text;
  return [" (the last: ", { code }, ")"];
}

function quoteMessage(message: unknown, types?: DataTypes): { readonly code: string } {
  if (types !== undefined) return { code: formatDataBriefly(message, types) };
  const { type, content } = splitMessage(message);
  const text = formatDataBriefly(content);
  return { code: type === undefined ? text : text === "{}" ? type : `${type} ${text}` };
}

function nameReceivers(from: NodeId, to: readonly NodeId[], trace: Trace): string {
  return joinWords(to.map((node) => node === from ? "itself" : nameNode(trace, node)));
}

function joinWords(words: readonly string[]): string {
  return words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} and ${words.at(-1)}`;
}
