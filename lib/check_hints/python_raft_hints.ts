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
