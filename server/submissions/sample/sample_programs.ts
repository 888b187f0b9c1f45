/**
 * The programs of the sample class. Its students fill in the starter, as real ones do: our mutants
 * would all be listed as copies of our solution. Each program adds seconds to the first opening.
 */
import type { Edit } from "@/engine/exercise_files.ts";
import { readExercise } from "@/server/exercises/exercises.ts";
import { applyEdits } from "../../exercises/apply_edits.ts";
import type { SignatureJob } from "../mistakes/mistake_namer.ts";
import { readSolutions } from "../solutions/read_solutions.ts";

/** The exercise that was due last week, and the one that is due next. */
export const SAMPLE_SLUGS = ["vector-clock", "raft-election"] as const;

const CLOCK_EDITS: readonly Edit[] = [
  ["return clock;", "return Object.assign({}, clock, { [node]: 1 + (clock[node] || 0) });"],
  [
    "return one;",
    `const newer = Object.keys(other).filter((id) => other[id] > (one[id] || 0));
  return newer.reduce((all, id) => ({ ...all, [id]: other[id] }), { ...one });`,
  ],
  [
    'return "concurrent";',
    `const covers = (a: Clock, b: Clock) => Object.keys(b).every((id) => a[id] >= b[id]);
  if (covers(one, other)) return covers(other, one) ? "equal" : "after";
  return covers(other, one) ? "before" : "concurrent";`,
  ],
];
const CLOCK_MISTAKES: readonly Edit[] = [["(one[id] || 0)", "one[id]"]];

const RAFT_EDITS: readonly Edit[] = [
  ["private votes = 0;", "private votes: NodeId[] = [];"],
  ["[...log];", '[...log];\n    Object.assign(this, context.load("disk"));'],
  [
    'this.context.setTimer("election", 200);',
    `this.resetTimer();
  }

  private resetTimer(): void {
    this.context.setTimer("election", 150 * (1 + this.context.random()));
  }

  private persist(term: number, votedFor: NodeId | null): void {
    [this.term, this.votedFor] = [term, votedFor];
    this.context.save("disk", { term, votedFor });`,
  ],
  [
    'if (name === "election")',
    'if (this.state === "leader") this.lead();\n    else if (name === "election")',
  ],
  ["this.term += 1;", "this.persist(this.term + 1, this.context.id);"],
  ["this.votedFor = this.context.id;", "this.resetTimer();"],
  ["this.votes = 1;", "this.votes = [this.context.id];"],
  [
    "message: Message): void {",
    `message: Message): void {
    if (this.term < message.term) {
      if (this.state === "leader") this.resetTimer();
      this.state = "follower";
      this.persist(message.term, null);
    }
    const current = this.term === message.term;`,
  ],
  [
    "this.votedFor = from;",
    `const ahead = message.lastLogTerm - (this.log.at(-1)?.term ?? 0) ||
        message.lastLogIndex - this.log.length;
      const grant = current && ahead >= 0 && (this.votedFor ?? from) === from;
      if (grant) this.persist(this.term, from);
      if (grant) this.resetTimer();`,
  ],
  ["voteGranted: true", "voteGranted: grant"],
  ["this.onVote(message)", 'if (current && this.state === "candidate") this.onVote(from, message)'],
  [
    '"AppendEntries") {',
    `"AppendEntries") {
      if (current) this.state = "follower";
      if (current) this.resetTimer();`,
  ],
  ["success: true", "success: current"],
  ["onVote(reply", "onVote(from: NodeId, reply"],
  ["this.votes += 1", "this.votes.push(from)"],
  [
    "this.votes > this.context.peers.length",
    "new Set(this.votes).size > (this.context.peers.length + 1)",
  ],
  [
    'this.state = "leader";',
    `this.state = "leader";
    this.context.clearTimer("election");
    this.context.setTimer("heartbeat", 50);`,
  ],
];
const RAFT_MISTAKES: readonly Edit[] = [
  ["{ term, votedFor }", "{ term }"],
  ["new Set(this.votes).size", "this.votes.length"],
];

/**
 * Returns the programs, in the order that `preparePrograms` expects.
 *
 * @throws ProgramError if the host has removed one of the exercises, or replaced its starter.
 */
export async function readSamplePrograms(root: string): Promise<SignatureJob[]> {
  const fillStarter = async (slug: string, edits: readonly Edit[], mistakes: readonly Edit[]) => {
    const { starter = "" } = await readExercise(root, slug) ?? {};
    const right = applyEdits(starter.replace(/^ *\/\/ .*\n/gm, ""), edits);
    const wrong = mistakes.map((mistake) => applyEdits(right, [mistake]));
    return [...wrong, right].map((source) => createProgram(slug, source));
  };
  const [clock, raft] = SAMPLE_SLUGS;
  return [
    ...await fillStarter(raft, RAFT_EDITS, RAFT_MISTAKES),
    createProgram(raft, (await readSolutions(raft))!.solution.source),
    ...await fillStarter(clock, CLOCK_EDITS, CLOCK_MISTAKES),
  ];
}

function createProgram(slug: string, source: string): SignatureJob {
  return { slug, language: "typescript", source: `// Made up for the sample class.\n${source}` };
}
