import type { Moment, NodeId, Observation, Scenario, Violation } from "@/engine/mod.ts";
import { compareWith, type CorrectMonitor, spawnWatched } from "@/lib/judging/mod.ts";
import type { Event } from "./api.ts";
import type { Forum } from "./forum.ts";

/** Creates a scenario in which three nodes run this forum program. */
export function createForumScenario(
  Program: typeof Forum,
  options: Partial<Scenario> = {},
): Scenario {
  return {
    nodes: ["n1", "n2", "n3"],
    stepsMax: 80,
    ...options,
    spawn: spawnWatched(readEvent, (context) => new Program(context)),
  };
}

/** Returns the event that the learner's monitor gets for an observation, if any. */
export function readEvent(node: NodeId, observation: Observation): Event | undefined {
  if (observation.kind === "command") {
    return { kind: "broadcast", node, post: observation.command.body };
  }
  if (observation.kind !== "note" || observation.label !== "delivers") return;
  return { kind: "deliver", node, post: observation.data as string };
}

/**
 * Creates a check that compares the reports of the learner's monitor with those of a correct one.
 */
export const createCheck = compareWith(() => new CausalDelivery());

interface WrittenPost {
  readonly node: NodeId;
  readonly step: number;
  /** The posts that the author had seen. */
  readonly causes: readonly string[];
}

class CausalDelivery implements CorrectMonitor {
  /** By node: the posts that its user has written or read. */
  readonly seenPosts = new Map<NodeId, Set<string>>();
  readonly posts = new Map<string, WrittenPost>();
  lastEvent: Event | undefined;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const event = readEvent(node, observation);
    if (event === undefined) return;
    this.lastEvent = event;
    const { kind, post } = event;
    const seenPosts = this.seenPosts.get(node) ?? new Set();
    if (kind === "broadcast") this.posts.set(post, { node, step, causes: [...seenPosts] });
    const writtenPost = this.posts.get(post)!;
    const missingPost = writtenPost.causes.find((cause) => !seenPosts.has(cause));
    this.seenPosts.set(node, seenPosts.add(post));
    if (missingPost === undefined) return;
    return {
      message:
        `${node} delivered ${post} at step ${step}, but its user had not seen ${missingPost}. ` +
        `The author had seen ${missingPost} on ${writtenPost.node} before writing ${post} at step ` +
        `${writtenPost.step}.`,
      steps: [this.posts.get(missingPost)!.step, writtenPost.step, step],
      nodes: [node, writtenPost.node],
    };
  }

  explain(): string {
    const { kind, node, post } = this.lastEvent!;
    if (kind === "broadcast") return "A user may write a post at any time.";
    const { causes } = this.posts.get(post)!;
    return causes.length === 0
      ? `The author of ${post} had seen no other post.`
      : `The user of ${node} had seen ${causes.join(", ")}, like the author of ${post}.`;
  }
}
