/** Wrong programs that look unlike our mutants: restyled ones, and slips in learners' programs. */
import { Random } from "@/engine/world/random.ts";
import { listFolder } from "@/files/hash_files.ts";
import { Changes } from "@/languages/changes.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { growRaft, RAFT_PARTS } from "../exercises/grown_raft/grow_raft.ts";
import { applyInTurn, writeUpToStage } from "../exercises/stages/write_up_to_stage.ts";
import { restyle, STYLES } from "../support/restyle/restyle.ts";
import { WRONG_PROGRAMS } from "./check_wrong_programs.ts";

/** This starter has one class for all messages. */
const PYTHON_STORE = applyInTurn(Deno.readTextFileSync("exercises/raft-kv/python/starter.py"), [
  ["    kind: str", "    kind: str\n    id: str\n    term: int"],
  ["int] = {}", "int] = {}\n        self.done, self.reads, self.applied_term = set(), {}, 0"],
  [
    "self.context.reply(command.id, self.values.get(command.key, 0))",
    `term = self.context.term()
            self.reads[command.id, term] = command.key, {self.context.id}
            for peer in self.context.peers:
                self.context.send(peer, Message("ask", command.id, term))
            self.answer_reads()`,
  ],
  [
    "if command is None:",
    "self.applied_term = term\n        if command is None:\n            self.answer_reads()",
  ],
  [
    "match command:",
    "is_new = command.id not in self.done\n        self.done.add(command.id)\n        match is_new and command:",
  ],
  [
    'sends a message."""',
    `sends a message."""
        if message.kind == "ask":
            if self.context.term() <= message.term:
                self.context.send(sender, Message("confirm", message.id, message.term))
        elif (message.id, message.term) in self.reads:
            self.reads[message.id, message.term][1].add(sender)
            self.answer_reads()

    def answer_reads(self) -> None:
        for (id, term), (key, voters) in list(self.reads.items()):
            if 2 * len(voters) > len(self.context.peers) + 1 and self.applied_term >= term:
                del self.reads[id, term]
                self.context.reply(id, self.values.get(key, 0))`,
  ],
]);

const GROWN_PROGRAMS = [
  { slug: "raft-kv", language: "python", source: PYTHON_STORE },
  ...RAFT_PARTS.map((slug) => ({ slug, language: "python", source: growRaft("python", slug) })),
  ...await Array.fromAsync(
    listFolder("tests/exercises/stages/walkthroughs").map(({ name }) => name).sort(),
    async (name) => {
      const slug = name.replace(".ts", "").replaceAll("_", "-");
      const { default: stages } = await import(`@/tests/exercises/stages/walkthroughs/${name}`);
      return { slug, language: "typescript", source: writeUpToStage(Infinity, slug, stages) };
    },
  ),
];

/** Returns `count` wrong programs for each style and language, as far as the style applies. */
export function drawRestyled(count: number): TestProgram[] {
  return STYLES.flatMap((style) =>
    ["typescript", "python"].flatMap((language) =>
      new Random(1, style).shuffle(
        WRONG_PROGRAMS.filter((each) => (each.language ?? "typescript") === language),
      )
        .values()
        .map((each) => ({
          ...each,
          path: `${each.path} with ${style}`,
          source: restyle(each.source, style, language),
        }))
        .filter(({ source }) => source !== undefined).take(count).toArray()
    )
  );
}

/** Returns `count` slips for each of the programs that were written stage by stage. */
export function drawSlips(count: number): TestProgram[] {
  return GROWN_PROGRAMS.flatMap(({ slug, language, source }) => {
    const lines = source.split("\n");
    const changes = new Changes(source, language).all.filter(({ line, lastLine }) =>
      line === lastLine
    );
    return new Random(1, slug).shuffle(changes).slice(0, count).map(({ line, replacement }) => {
      const text = replacement ??
        lines[line - 1].replace(/\S.*/, language === "python" ? "pass" : ";");
      const path = `${slug} in ${language} with line ${line} as \`${text.trim()}\``;
      return { path, slug, language, kind: "wrong", source: lines.with(line - 1, text).join("\n") };
    });
  });
}
