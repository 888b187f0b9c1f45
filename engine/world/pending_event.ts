import type { Data } from "../types.ts";
import { digest } from "./encode.ts";

/** A possible future event: a message in flight, a timer, or a planned change. */
export interface PendingEvent {
  /** Virtual time at which the event should happen. A scheduler may postpone it. */
  atMs: number;
  /** Virtual time at which the event was due before anything postponed it. */
  readonly dueMs: number;
  /** Decides between items that are due at the same time: the lower number comes first. */
  order: number;
  readonly kind: "message" | "timer" | "command" | "restart" | "resume" | "heal";
  /** Index of the affected node; for a message, the receiver. */
  readonly node: number;
  /** For a message, index of the sender. */
  readonly from: number;
  /** For a message, its position on the link, from 1. */
  readonly ordinal: number;
  /** True for a message to the sender of the one that was being handled. */
  readonly isReply: boolean;
  /** The delay with which a timer was set. */
  readonly delayMs: number;
  /** Name of a timer. */
  readonly name: string;
  /** Payload of a message, or a command. For `heal`, the links to heal. */
  payload: Data;
  /** Result of `digestOf`, once it is known. */
  digest: number | undefined;
  /** The step that caused the event; 0 if it was the start of the nodes. */
  readonly causeStep: number;
  /** True if the event has happened, or was canceled, replaced or lost. */
  isGone: boolean;
  /** False once a scheduler has taken the event from the queue, for example to hold it back. */
  isQueued?: boolean;
}

/** Returns the digest of a message. Replays and random runs ask for it again in each step. */
export function digestOf(message: PendingEvent): number {
  return message.digest ??= digest(message.payload);
}
