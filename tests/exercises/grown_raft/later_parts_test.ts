import { defineGrowthTests } from "./check_growth.ts";
import { RAFT_PARTS } from "./grow_raft.ts";

defineGrowthTests("python", RAFT_PARTS.slice(1));
