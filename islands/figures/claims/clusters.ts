import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { BankNode } from "./bank_node.ts";
import { createRunSetup } from "./claim_run.ts";
import { CopyNode } from "./copy_node.ts";

/** Cluster with a leader and a follower, which have copies of the same value. */
export const COPIES_SETUP = createRunSetup((context) => new CopyNode(context), "n1", "n2");

/** Cluster with a client and a bank. */
export const BANK_SETUP = createRunSetup((context) => new BankNode(context), "client", "bank");

/** Cluster of three nodes that run Raft. */
export const RAFT_SETUP = createRunSetup((context) => new RaftNode(context), "n1", "n2", "n3");
