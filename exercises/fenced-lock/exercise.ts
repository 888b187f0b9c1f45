import type { Exercise } from "@/engine/mod.ts";

const CLOCK_TOKENS = {
  when: ["clock jump", "calls: now()"],
  text: "A clock can jump back, so tokens that come from it can shrink. Count the leases instead.",
} as const;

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
        when: ["clock jump", "calls: now()"],
        text: "A clock jumped in this run. Measure a lease with a timer, not with `context.now()`.",
      },
      {
        when: ["crash before saving"],
        text: "A crash prevented a save. Had the grant already been sent by then?",
      },
      {
        when: ["own crash"],
        text:
          "A lease goes on while the lock service is down. After a restart, what keeps the service from granting the lock too soon?",
      },
      {
        fromStage: 2,
        text:
          "Find the step at which your service stopped protecting the first lease. Was it this very lease's release, or a full second after its token was sent?",
      },
      "Look at the holder just before the second grant. Was it stored and checked, or did a release with an old token clear it?",
    ],
    "larger-tokens": [
      CLOCK_TOKENS,
      {
        when: ["own crash", "crash before saving"],
        text:
          "A crash prevented a save. Does the lock service's disk cover each token before it is sent?",
      },
      {
        when: ["own crash"],
        text:
          "After a restart, the next token must exceed every token sent before. What does the lock service load to make sure of that?",
      },
      "Look at what this token was computed from. Does one counter go up before every new lease, however the last one ended and whoever held it?",
    ],
    "added": [
      {
        when: ["clock jump", "calls: now()"],
        text:
          "A clock jumped in this run. Neither a token nor the end of a lease may depend on `context.now()`.",
      },
      {
        unless: ["sent: granted"],
        text:
          "No worker ever got the lock. What does your lock service answer to an `acquire` while the lock is free?",
      },
      {
        fromStage: 3,
        when: ["unanswered: write"],
        text:
          "A worker repeats its write until it gets an answer. Does the storage also answer a write that it refuses?",
      },
      {
        when: ["run: a grant is lost"],
        unless: ["received: read"],
        text:
          "The lock is taken, but by the very worker that asks. Does your service tell that apart from another worker's request?",
      },
      {
        when: ["crash", "run: the lock service restarts during a lease", "unanswered: acquire"],
        text:
          "The release was lost, and the lease began before the crash. Which timer ends it now?",
      },
      {
        when: ["lost: release", "unanswered: acquire"],
        text:
          "A release was lost. What ends a lease without one, even while other workers keep asking?",
      },
      {
        when: ["crash", "sent: refused"],
        text:
          "The storage refused a token. Is each token after a restart larger than all those before it?",
      },
      {
        when: ["run: one worker", "sent: refused"],
        text:
          "The only worker was refused. It reads and writes with the same token: does your storage allow that?",
      },
      {
        fromStage: 3,
        when: ["sent: refused"],
        text:
          "The storage may refuse a token only if it has answered a larger one. Compare the refused token with the earlier ones.",
      },
      {
        unless: ["received: release"],
        text:
          "Look at the last answer that the worker got. Does it carry the worker's token, and is that a positive number?",
      },
      {
        when: ["unanswered: acquire"],
        unless: ["fault"],
        text:
          "Look at the lock service's state after a release. If it still has a holder, compare its token with the one in the release.",
      },
    ],
    "fenced": [
      {
        when: ["own crash"],
        text:
          "The storage must remember its largest token through a crash. Is it on the disk before every answer, even to a read?",
      },
      "Look at the storage's state just before this write. Had the newer request raised its largest token, and does that decide the answer to the write?",
    ],
    "nothing-lost": [
      {
        when: ["own crash", "crash before saving"],
        text:
          "A crash prevented a save. Do the storage's lines and token reach the disk before the answer?",
      },
      {
        when: ["own crash"],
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
      CLOCK_TOKENS,
      {
        when: ["own crash"],
        text:
          "The lock service may crash right after it has sent a token. Has it saved that token by then, and does `onStart` load it?",
      },
    ],
  },
} satisfies Exercise;
