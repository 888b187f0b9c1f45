import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["onMessage(from,", "onMessage(sender,"],
    ['{ type: "ping", seq, news }', "Ping(seq, news)"],
    [
      '`{ type: "ping-req", seq, target, news }` asks',
      "`PingRequest(seq, target, news)`, or `ping-req` for short, asks",
    ],
    ['{ type: "ack", seq, news }', "Ack(seq, news)"],
    ['{ node: "n2", status: "suspect", incarnation: 3 }', 'News("n2", "suspect", incarnation=3)'],
    ["`startProbe`", "`start_probe`"],
    ["sends you a `ping-req`", "sends you a `PingRequest`"],
    ["On a `ping-req`", "On a `PingRequest`"],
    ["a `ping-req` with the probe's", "a `PingRequest` with the probe's"],
    ["`listNews`", "`list_news`"],
  ],
} satisfies Wording;
