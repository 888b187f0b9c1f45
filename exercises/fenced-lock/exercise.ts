import { type Exercise, MISSPELLED_TIMER } from "@/engine/mod.ts";

const CLOCK_TOKENS = {
  when: ["clock jump", "calls: now()"],
  text: "A clock jumped in this run. Did this token depend on it?",
} as const;

export default {
  title: "A lock with fencing tokens",
  unit: "Services",
  order: 4,
  summary: "Let workers share a file without losing a line, even if they pause or crash.",
  minutes: 65,
  needs: [],
  checkHints: {
    "one-holder": [
      {
        when: ["clock jump", "calls: now()"],
        text:
          "A clock jumped in this run. How long did the lease really last, and how long did your service think it had?",
      },
      {
        fromStage: 4,
        needsRecipe: true,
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
      "Look at the lock service's state just before the second grant. Why did it treat the lock as free, and since which step?",
    ],
    "larger-tokens": [
      CLOCK_TOKENS,
      {
        fromStage: 4,
        needsRecipe: true,
        when: ["own crash", "crash before saving"],
        text:
          "A crash prevented a save. Does the lock service's disk cover each token before it is sent?",
      },
      {
        when: ["own crash"],
        text:
          "After a restart, the next token must exceed every token sent before. What does the lock service still know about those?",
      },
      "Look at what this token was computed from. What did the lock service know about the earlier token at that step?",
    ],
    "added": [
      {
        when: ["clock jump", "calls: now()"],
        text: "A clock jumped in this run. What does your program compute from `context.now()`?",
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
        when: ["lost: granted", "unanswered: acquire"],
        unless: ["received: read"],
        text: "A grant was lost. What does your service do when that worker asks again?",
      },
      {
        when: ["crash", "run: the lock service restarts during a lease", "unanswered: acquire"],
        text: "The release was lost, and the lease began before the crash. What ends it now?",
      },
      MISSPELLED_TIMER,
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
          "Look at the last request that the storage refused. Had a worker with a newer lease really been there?",
      },
      {
        unless: ["received: release", "fault"],
        text:
          "Find the worker's last request. Did it get an answer, in the task's format and with a valid token?",
      },
      {
        when: ["unanswered: acquire"],
        unless: ["fault"],
        text: "Look at the lock service's state after a release. Does it treat the lock as free?",
      },
      "Find the request that the worker keeps repeating. What is your service waiting for, and will that ever happen?",
    ],
    "fenced": [
      {
        fromStage: 5,
        needsRecipe: true,
        when: ["own crash"],
        text:
          "The storage must remember its largest token through a crash. Is it on the disk before every answer, even to a read?",
      },
      "Look at the storage's state just before this write. Could it have known by then that this worker was late?",
    ],
    "nothing-lost": [
      {
        fromStage: 5,
        needsRecipe: true,
        when: ["own crash", "crash before saving"],
        text:
          "A crash prevented a save. Do the storage's lines and token reach the disk before the answer?",
      },
      {
        when: ["own crash"],
        text:
          "Compare the storage's state before the crash with its state after the restart. What has it forgotten?",
      },
      {
        fromStage: 3,
        needsRecipe: true,
        when: ["fails on: write"],
        text:
          "Once a newer worker has read the file, an older one must not change it. Does a read raise the storage's token, too?",
      },
      "Follow the line through the run. Where did the wrong copy of the file come from, and what had the storage seen by then?",
    ],
    "survives-crashes": [
      CLOCK_TOKENS,
      {
        fromStage: 4,
        needsRecipe: true,
        when: ["own crash"],
        text:
          "The lock service may crash right after it has sent a token. Has it saved that token by then, and does `onStart` load it?",
      },
      "Look at what this token was computed from. What did the lock service still know about the earlier one?",
    ],
  },
} satisfies Exercise;
