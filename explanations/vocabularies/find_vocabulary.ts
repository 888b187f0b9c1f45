import { BROADCAST } from "./broadcast.ts";
import { FENCED_LOCK } from "./fenced_lock.ts";
import { GENERALS } from "./generals.ts";
import { GOSSIP } from "./gossip.ts";
import { PAXOS } from "./paxos.ts";
import { PAYMENTS } from "./payments.ts";
import { PRIMARY_BACKUP } from "./primary_backup.ts";
import { RAFT } from "./raft.ts";
import { REGISTER } from "./register.ts";
import { REPLICATED_STORE } from "./replicated_store.ts";
import { SHARDED_STORE } from "./sharded_store.ts";
import { TWO_PHASE_COMMIT } from "./two_phase_commit.ts";
import type { Vocabulary } from "./vocabulary.ts";

const VOCABULARIES = new Map<string, Vocabulary>([
  ["byzantine-generals", GENERALS],
  ["causal-broadcast", BROADCAST],
  ["fenced-lock", FENCED_LOCK],
  ["gossip-membership", GOSSIP],
  ["paxos", PAXOS],
  ["primary-backup", PRIMARY_BACKUP],
  ["quorum-register", REGISTER],
  ["raft-election", RAFT],
  ["raft-kv", REPLICATED_STORE],
  ["raft-persistence", RAFT],
  ["raft-replication", RAFT],
  ["raft-snapshots", RAFT],
  ["retry-once", PAYMENTS],
  ["sharded-store", SHARDED_STORE],
  ["two-phase-commit", TWO_PHASE_COMMIT],
]);

/** Returns the words of an exercise's protocol. Any other exercise gets an empty vocabulary. */
export function findVocabulary(slug: string): Vocabulary {
  return VOCABULARIES.get(slug) ?? {};
}
