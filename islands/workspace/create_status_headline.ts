import { FIRST_ANSWERS } from "@/explanations/results/first_answers.ts";
import type { Verdict } from "@/components/VerdictLabel.tsx";
import { createGradingHeadline } from "../live/create_grading_headline.ts";
import type { RunStatus } from "./use_run_result.ts";

/** Summary of a result: icon, headline and further text. */
export interface ResultHeadline {
  readonly title: string;
  readonly detail: string;
  readonly verdict?: Verdict;
}

const SIGN_IN_TEXTS = {
  "signed-out": "You are signed out. Sign in again in another tab",
  "other-account": "Another account is signed in. Sign in to your own again in another tab",
};

/** Summarizes a status without its verdict. The code for verdicts loads later: see `createResultHeadline`. */
export function createStatusHeadline(status: RunStatus): ResultHeadline {
  switch (status.kind) {
    case "none":
      return { title: "", detail: "" };
    case "running":
      return { title: "Running the public checks", detail: "", verdict: "running" };
    case "trying more":
      return { title: FIRST_ANSWERS[status.answer], detail: "", verdict: "running" };
    case "stopped":
      return {
        title: "Stopped",
        detail: "The run was stopped.",
        verdict: "not run",
      };
    case "opening":
      return { title: status.title, detail: "" };
    case "sending":
      return { title: "Sending", detail: "", verdict: "queued" };
    case "loading":
    case "ran":
    case "graded":
      return { title: "Loading the result", detail: "", verdict: "queued" };
    case "too large":
      return { title: "Too large", detail: status.reason, verdict: "not gradable" };
    case "unanswered":
      return {
        title: "No answer from the server",
        detail: status.isFinal
          ? "Your program may or may not have been submitted. Look under Attempts."
          : "Your program may or may not have arrived. This page keeps asking, and submits it only once.",
        verdict: "queued",
      };
    case "grading":
      return createGradingHeadline(status.gradingStatus);
    case "waiting for sign-in":
      return status.url === undefined
        ? {
          title: "Not submitted yet",
          detail: `${SIGN_IN_TEXTS[status.ownership]}, and this page submits your program.`,
          verdict: "queued",
        }
        : {
          title: "Submitted",
          detail: `${SIGN_IN_TEXTS[status.ownership]} to see the verdict here.`,
          verdict: "queued",
        };
    case "refused":
      return status.url === undefined
        ? { title: "Not submitted", detail: status.message, verdict: "not gradable" }
        : {
          title: "Submitted; the verdict is not available yet",
          detail: status.message,
          verdict: "queued",
        };
  }
}
