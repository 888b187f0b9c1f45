/** Edits of a project with our solutions, by language and file, and what its tests must print. */
export const CHANGES = {
  "an unsaved vote": {
    expected: /^Broken rule: A node has one vote[^]* crashes[^]* votes for/,
    typescript: { "raft/raft": [["= from;\n      this.persist();", "= from;"]] },
    python: { "raft/raft": [["= sender\n            self.persist()", "= sender"]] },
  },
  "a reply before the save": {
    expected: /^Broken rule: (A new leader|All nodes)[^]* crashes before it can/,
    typescript: {
      "raft/raft": [
        ["if (hasChanged) this.persist();", ""],
        ["success, matchIndex });", "success, matchIndex });\nif (entries.length) this.persist();"],
      ],
    },
    python: {
      "raft/raft": [
        ["if has_changed:", "if False:"],
        ["success, match_index))", "success, match_index)); message.entries and self.persist()"],
      ],
    },
  },
  "a vote for a stale log": {
    expected: /^Broken rule: A new leader has every committed entry[^]* sends RequestVoteReply/,
    typescript: { "raft/raft": [["isFree && isUpToDate", "isFree"]] },
    python: { "raft/raft": [["is_free and is_up_to_date", "is_free"]] },
  },
  "a read without a quorum": {
    expected: /^Broken rule: The store acts like a single copy[^]* now separates/,
    typescript: {
      "store/store": [[
        "this.startRead(command);",
        "this.context.reply(command.id, this.values.get(command.key) ?? 0);",
      ]],
    },
    python: {
      "store/store": [[
        "self.start_read(command)",
        "self.context.reply(command.id, self.values.get(command.key, 0))",
      ]],
    },
  },
  "the commit of Figure 8": {
    expected: /^Broken rule: (A leader commits only|All nodes|A new leader)/,
    typescript: { "raft/raft": [["if (this.termAt(index) === this.term) ", ""]] },
    python: { "raft/raft": [["if self.term_at(index) == self.term:", "if True:"]] },
  },
  "a rename without an fsync": {
    expected: /^Broken rule: No code[^]*data\/n\d is damaged/,
    typescript: { "host/disk": [["files.fsync(newPath);", ""]] },
    python: { "host/disk": [["files.fsync(new_path)", ""]] },
  },
  "state in a module variable": {
    expected: /All nodes share these module variables: .*done/,
    typescript: {
      "store/store": [
        ["export class", "const done = new Set<string>();\nexport class"],
        ["done = new Set<string>();", "done = (done.clear(), done);"],
      ],
    },
    python: {
      "store/store": [
        ["class Store:", "done = set()\nclass Store:"],
        ["self.done: set[str] = set()", "self.done = done; done.clear()"],
      ],
    },
  },
  "a failure in late runs, which another core plays first": {
    expected: /^Broken rule: No code[^]*SEED=100 /,
    typescript: { "test/attempt": [["play(sim,", "if (seed >= 100) throw 'Late.';\nplay(sim,"]] },
    python: {
      "tests/attempt": [["Scenario(sim,", "assert float(name) < 100\n        Scenario(sim,"]],
    },
  },
  "snapshots of the store, as the README suggests": {
    expected: /^No rule was broken/,
    typescript: {
      "host/replica": [
        ['this.#history.join("\\n")', "structuredClone({ ...this.store, context: 0, reads: 0 })"],
        ['snapshot.history.split("\\n").filter(Boolean)', "[]"],
        [
          "for (const body of missing) this.#execute(body);",
          "const { context, reads, ...state } = structuredClone(snapshot.history);\n" +
          "Object.assign(this.store, state);",
        ],
      ],
    },
    python: {
      "host/replica": [
        ['"\\n".join(self._history)', "(dict(self.store.values), set(self.store.done))"],
        [
          'missing = snapshot["history"].splitlines()[len(self._history) :]',
          'missing, (values, done) = [], snapshot["history"]\n' +
          "        self.store.values, self.store.done = dict(values), set(done)",
        ],
      ],
    },
  },
};
