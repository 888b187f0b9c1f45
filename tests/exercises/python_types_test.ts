import assert from "node:assert/strict";
import { listFiles } from "@/files/hash_files.ts";
import type { LanguageAnswers, LanguageQuestion } from "@/islands/language/protocol.ts";
import { createPythonAnswerer } from "@/islands/language/python/create_python_answerer.ts";
import { readPyrightScript } from "@/tools/build/bundle_type_checker.ts";

const answer = createPythonAnswerer(async () =>
  new Function(`return ${await readPyrightScript(".")}`)()
);

const API = `from dataclasses import dataclass

@dataclass(frozen=True)
class RequestVote:
    last_log_term: int

    def is_newer(self, term: int) -> bool:
        """Compares
        two terms."""
        ...
`;

const writeProgram = (expression: string) =>
  `from api import RequestVote\n\ndef vote(request: RequestVote):\n    # 🗳\n    return ${expression}\n`;

function ask<Kind extends LanguageQuestion["kind"]>(
  question: LanguageQuestion & { readonly kind: Kind },
  api = API,
): Promise<LanguageAnswers[Kind]> {
  return answer({ id: 0, slug: "", api, question }) as Promise<LanguageAnswers[Kind]>;
}

/** Returns each problem as its line, the marked code and the message. */
async function listProblems(source: string, api = API): Promise<string[]> {
  return (await ask({ kind: "diagnose", source }, api)).map(({ from, to, message }) =>
    `${source.slice(0, from).split("\n").length}: ${source.slice(from, to)}: ${message}`
  );
}

/** All tests share one language server, which keeps timers running. */
function test(name: string, fn: () => Promise<void>): void {
  Deno.test({ name, fn, sanitizeOps: false, sanitizeResources: false });
}

test("Python's type checker finds a misspelled field of the API", async () => {
  const problems = await listProblems(writeProgram("request.lastLogTerm"));
  assert.equal(problems.length, 1);
  assert.match(problems[0], /^5: lastLogTerm: Cannot access attribute .* class "RequestVote"/);
  assert.deepEqual(await listProblems(writeProgram("request.last_log_term")), []);
});

test("a syntax error hides the errors that follow from it", async () => {
  const problems = await listProblems(`${writeProgram("max(1")}\ndef other():\n    return x\n`);
  assert.deepEqual(problems, ['5: (: "(" was not closed']);
});

test("a program without annotations has no problems", async () => {
  const source = `import math
from string.templatelib import Template

class Node:
    def __init__(self, context):
        self.leader = None
        self.deadline = None
        self.votes = set()
        self.state = {"term": 0, "role": "follower", "voted_for": None}
        self.log = [None]

    def on_message(self, sender, message):
        unused = 1
        self.leader = "n1"
        self.deadline = 150
        self.state["term"] += 1
        self.log.append(Template())

    def on_timer(self, name):
        if name == "election":
            delay = 1 + self.deadline + len(self.leader)
        return self.leader.upper(), delay, self.log[-1].term
`;
  assert.deepEqual(await listProblems(source), []);
});

test("the editor completes, describes and finds the names of the API", async () => {
  const source = writeProgram("request.is_newer(1)");
  const offset = source.indexOf("is_newer");
  const [completions, described, hovered, definition] = await Promise.all([
    ask({ kind: "complete", source: writeProgram("request."), offset }),
    ask({ kind: "describe", source, offset, name: "is_newer" }),
    ask({ kind: "hover", source, offset }),
    ask({ kind: "define", source, offset }),
  ]);
  assert.deepEqual(completions.map(({ name }) => name).sort(), ["is_newer", "last_log_term"]);
  const globals = await ask({ kind: "complete", source: writeProgram("Re"), offset: offset - 6 });
  const names = globals.map(({ name }) => name);
  assert.ok(names.includes("RequestVote") && !names.includes("Request"), "imports nothing");
  for (const description of [described, hovered]) {
    assert.match(description!.signature, /is_newer\(.*term: int\) -> bool$/);
    assert.equal(description!.documentation, "Compares two terms.");
  }
  const from = API.indexOf("is_newer");
  assert.deepEqual(definition, { isInApi: true, from, to: from + "is_newer".length });
});

test("the editor renames only the program's own names", async () => {
  const source = writeProgram("abs(request.last_log_term)");
  const rename = (name: string) => ask({ kind: "rename", source, offset: source.indexOf(name) });
  const uses = await rename("request");
  assert.deepEqual(uses.map(({ from, to }) => source.slice(from, to)), ["request", "request"]);
  for (const name of ["abs", "last_log_term", "RequestVote"]) {
    assert.deepEqual(await rename(name), []);
  }
});

test("no API, starter or solution in Python has a type error", async () => {
  const paths = (await listFiles(".", ["exercises", "solutions"]))
    .filter((path) => /\/python\/(?:api|starter|solution)\.py$/.test(path));
  assert.ok(paths.length > 0);
  const problems: string[] = [];
  for (const path of paths) {
    const api = await Deno.readTextFile(`exercises/${path.split("/")[1]}/python/api.py`);
    const found = await listProblems(await Deno.readTextFile(path), api);
    problems.push(...found.map((problem) => `${path}:${problem}`));
  }
  assert.deepEqual(problems, []);
});
