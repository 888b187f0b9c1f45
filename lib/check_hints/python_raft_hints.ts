/** Replaces those hints about a replicated log that differ in Python by more than their names. */
export const PYTHON_REPLICATION_HINTS = {
  "message-shape":
    "Compare the message that you send with its class in `api.py`, field by field. If a term is `None`, look at how you read it from the log: entry 1 is `log[0]`, and index 0 has term 0.",
  "answer-after-apply":
    'Send `Reply(ok=True)` only after `context.apply` has got this very command. Another leader may have replaced the entry, so its index alone does not identify the client. A body such as 0, `False` or `""` is a command, too.',
  "answers-clients":
    "Follow the command: is it appended, committed and applied? After applying it, the leader must call `context.reply` with the command's id and `Reply(ok=True)`.",
  "ignores-no-command":
    "What does `on_command` do on a node that is not the leader? It must answer with `Reply(ok=False)`, or pass the command on.",
  "no-exception":
    "Can `next_index` fall below 1, or the commit index pass the end of the log? For index 0, `log[index - 1]` fails on an empty log, and is the last entry of any other. An entry whose command is `None` has no client.",
};

/** Python sorts numbers as numbers. The exercise about snapshots has its own hint for this check. */
export const PYTHON_COMMIT_HINTS = {
  "commit-by-majority":
    "If a follower applied too early, look at what it does with `leader_commit`. If the leader did, compare its `match_index` with the followers' real logs: it starts at 0 in each term, and grows only as far as a successful reply of this term confirms. Counting copies commits only an entry of the leader's own term.",
};
