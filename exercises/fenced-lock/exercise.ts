import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A lock with fencing tokens",
  unit: "Services",
  order: 4,
  summary: "Give out a lock that expires, and protect the data from holders that are late.",
  minutes: 65,
  points: 20,
  needs: [],
  checkHints: {
    "one-holder": [
      {
        when: ["clock jump"],
        text:
          "The clock jumped in this run. Measure a lease with a timer, not with `context.now()`.",
      },
      {
        when: ["crash"],
        text:
          "A lease goes on while the lock service is down. After a restart, what keeps the service from granting the lock too soon?",
      },
      {
        when: ["received: release"],
        text:
          "Only a lease's own release or timer may end it. Did one that belongs to an earlier lease end this one?",
      },
      "A lease lasts a full second from when its token is first sent. What does your service do with an `acquire` during that time?",
    ],
    "larger-tokens": [
      {
        when: ["clock jump"],
        text:
          "The clock can jump back, so tokens that come from it can shrink. Count the leases instead.",
      },
      {
        when: ["crash before saving"],
        text:
          "The lock service crashed before it could save. Is each token covered by the disk before it is sent?",
      },
      {
        when: ["crash"],
        text:
          "After a restart, the next token must exceed every token sent before. What does the lock service load to make sure of that?",
      },
      "Tokens start above 0, and every new lease needs a larger one, however the last lease ended and whoever held it.",
    ],
    "added": [
      {
        when: ["clock jump"],
        text:
          "The clock jumped in this run. Neither a token nor the end of a lease may depend on `context.now()`.",
      },
      {
        unless: ["sent: granted"],
        text:
          "No worker ever got the lock. What does your lock service answer to an `acquire` while the lock is free?",
      },
      {
        when: ["unanswered: write"],
        text:
          "A worker repeats its write until it gets an answer. Does the storage also answer a write that it refuses?",
      },
      {
        when: ["lost: release", "unanswered: acquire"],
        text:
          "The release was lost. What ends the lease without it, even while other workers keep asking?",
      },
      {
        when: ["crash", "sent: refused"],
        text:
          "The storage refuses old tokens. Are the tokens after the restart larger than all those before it?",
      },
      {
        when: ["sent: refused"],
        text:
          "The storage may refuse a token only if it has answered a larger one. Compare the refused token with the earlier ones.",
      },
      {
        unless: ["received: release"],
        text:
          "A worker only goes on when it gets an answer with its token. Does each of your answers have one?",
      },
    ],
    "fenced": [
      {
        when: ["crash"],
        text:
          "The storage must remember its largest token through a crash. Is it on the disk before every answer, even to a read?",
      },
      "Compare each write with the largest token that the storage has answered, from any worker. A smaller one must be refused.",
    ],
    "nothing-lost": [
      {
        when: ["crash before saving"],
        text:
          "The crash came before everything was saved. Do the lines and the token reach the disk together, before the answer?",
      },
      {
        when: ["crash"],
        text:
          "Compare the lines before the crash with those after it. Does the storage load exactly what it had confirmed?",
      },
      {
        when: ["fails on: write"],
        text:
          "Once a newer worker has read the file, an older one must not change it. Does a read raise the storage's token, too?",
      },
      "A read must return exactly the lines of the last accepted write. At which step did the storage's lines become different?",
    ],
    "survives-crashes": [
      {
        when: ["clock jump"],
        text:
          "The clock can jump back, so tokens that come from it can shrink. Count the leases instead.",
      },
      {
        when: ["crash"],
        text:
          "The lock service may crash right after it has sent a token. Has it saved that token by then, and does `onStart` load it?",
      },
    ],
  },
} satisfies Exercise;
