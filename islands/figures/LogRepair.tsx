import { useState } from "preact/hooks";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import {
  createRaftClusterSetup,
  readLogEntries,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log, LOG_CELL_WIDTH } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { createSavedLog, createSpawnWithDisks } from "./kit/scene/create_spawn_with_disks.ts";
import { useScene } from "./kit/scene/use_scene.ts";
import {
  CheckedFollowerNode,
  type ConsistencyCheck,
  hasMatchingEntry,
  listConsistencyChecks,
} from "./log_repair/checked_follower_node.ts";
import { Guess, LogEntryButton } from "./log_repair/Guess.tsx";

export const about: FigureDescription = {
  title: "A leader repairs a log",
  inWords:
    "The logs of n1 and n2 have entries of the terms 1 1 1 3 3 3 4, and n2 leads. n3 was down. Its log has 1 1 1 2 2: the last two entries were never copied to another server. The reader guesses which entry of n3 will be the last to stay, and n3 starts. n2 asks n3 whether it has the same entry 6. It does not, so n2 asks about entry 5, then about entry 4, and then about entry 3, which is the same in both logs. n3 keeps its first three entries, and replaces the rest with the leader's.",
};

const [LEADER, FOLLOWER] = [1, 2];
const [LEADER_ID, FOLLOWER_ID] = ["n2", "n3"];
/** Index of the last entry that the follower's log shares with the leader's. */
const LAST_MATCHING_INDEX = 3;
/** Number of entries in the leader's log. */
const LOG_LENGTH = 7;

/**
 * Contents of the servers' disks at the beginning. n3 led term 2, and crashed before it could
 * copy its last two entries.
 */
const INITIAL_DISKS = {
  n1: createSavedLog(1, 1, 1, 3, 3, 3),
  n2: createSavedLog(1, 1, 1, 3, 3, 3),
  n3: createSavedLog(1, 1, 1, 2, 2),
};

const SCENE_SETUP: SceneSetup = {
  ...createRaftClusterSetup(3),
  spawn: createSpawnWithDisks(CheckedFollowerNode, INITIAL_DISKS),
  seed: 7,
  opening: [
    { atMs: 0, action: { kind: "crash", node: FOLLOWER } },
    { atMs: 1, action: { kind: "fire", node: LEADER } },
    { atMs: 60, action: { kind: "command", node: LEADER, body: 4 } },
  ],
  startMs: 150,
  pace: 35,
  places: [{ x: 44, y: 46 }, { x: 44, y: 160 }, { x: 44, y: 288 }],
  goals: [
    {
      text: "n3's log went wrong. Tap the last entry that will stay.",
      isReached: ({ world }) => world.isRunning(FOLLOWER),
    },
    {
      text: "The leader does not know n3's log. It has to ask.",
      isReached: ({ world }) => listConsistencyChecks(world, FOLLOWER_ID).some(hasMatchingEntry),
    },
    { text: "The leader found where the logs match, and replaced the rest." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  if (!world.isRunning(FOLLOWER)) {
    return "n3 is down. It once led term 2, and wrote two entries that no other server has.";
  }
  const lastCheck = listConsistencyChecks(world, FOLLOWER_ID).at(-1);
  if (lastCheck === undefined) return "n3 is back. n2 begins with the end of its own log.";
  const { index, term, followerTerm } = lastCheck;
  if (hasMatchingEntry(lastCheck)) {
    return `Entry ${index} is the same in both logs, and so is everything before it.`;
  }
  return followerTerm === undefined
    ? `n3 has no entry ${index}. So n2 goes back one.`
    : `n3's entry ${index} is of term ${followerTerm}, and not ${term}. So n2 goes back one.`;
}

/**
 * Returns how to draw a message. Only the leader's consistency checks and their answers have
 * labels.
 */
function styleMessage(pending: PendingEvent, world: World): MessageLook {
  const { payload, from, node } = pending;
  const message = payload as Parameters<CheckedFollowerNode["onMessage"]>[1];
  const isMatchKnown = readRaftState(world, LEADER_ID)?.matchIndex[FOLLOWER_ID] !== 0;
  if (isMatchKnown || !world.isRunning(FOLLOWER) || (from !== FOLLOWER && node !== FOLLOWER)) {
    return { tone: message.type === "AppendEntries" ? "accent" : "muted" };
  }
  if (message.type === "AppendEntries") {
    return { name: `entry ${message.prevLogIndex}?`, tone: "accent" };
  }
  if (message.type !== "AppendEntriesReply") return styleRaftMessage(pending);
  return message.success ? { name: "yes", tone: "good" } : { name: "no", tone: "bad" };
}

const LOG_X = 102;
const entryX = (index: number) => LOG_X + (index - 0.5) * LOG_CELL_WIDTH;

/** Figure: how a leader finds the last entry that a follower's log shares with its own. */
export default function LogRepair() {
  const scene = useScene(SCENE_SETUP);
  const [guess, setGuess] = useState<number>();
  const { simulation: { world }, places, act } = scene;
  const isFollowerUp = world.isRunning(FOLLOWER);
  const startFollower = (guessedIndex?: number) => {
    setGuess(guessedIndex);
    act({ kind: "restart", node: FOLLOWER });
  };
  const checks = listConsistencyChecks(world, FOLLOWER_ID);
  const matchingCheck = checks.find(hasMatchingEntry);
  const { y } = places[FOLLOWER];
  return (
    <SceneFrame id="figure-log-repair" about={about} scene={scene} height={346}>
      <Links scene={scene} pairs={[[0, LEADER], [LEADER, FOLLOWER]]} />
      {world.nodes.map((id, node) => (
        <g key={id}>
          <RaftServer
            scene={scene}
            node={node}
            action={world.isRunning(node)
              ? null
              : { verb: "Start", onPress: () => startFollower() }}
          />
          <Log
            scene={scene}
            name={id}
            entries={readLogEntries(world, id)}
            at={{ x: LOG_X + LOG_LENGTH * LOG_CELL_WIDTH / 2, y: places[node].y }}
            size={LOG_LENGTH}
            hasIndices
          />
        </g>
      ))}
      {(matchingCheck === undefined ? checks : [matchingCheck]).map((check) => (
        <EntryComparison
          key={check.index}
          check={check}
          x={entryX(check.index)}
          topY={places[LEADER].y + 12}
          bottomY={y - 12}
        />
      ))}
      {!isFollowerUp && readLogEntries(world, FOLLOWER_ID).map(({ text }, cell) => (
        <LogEntryButton
          key={cell}
          label={`Entry ${cell + 1}, of term ${text}, will be the last to stay`}
          at={{ x: entryX(cell + 1), y }}
          onPress={() => startFollower(cell + 1)}
        />
      ))}
      {isFollowerUp && guess !== undefined && (
        <Guess
          at={{ x: entryX(guess), y: y + 15 }}
          isRight={matchingCheck && matchingCheck.index === guess}
          reason={guess < LAST_MATCHING_INDEX
            ? `Entry ${LAST_MATCHING_INDEX} is the same in both logs, so it stays too.`
            : `Entry ${guess} was of term 2, and the leader's is of term 3.`}
        />
      )}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

/** Compares an entry of the leader's log with the one below it in the follower's log. */
function EntryComparison({ check, x, topY, bottomY }: {
  check: ConsistencyCheck;
  x: number;
  topY: number;
  bottomY: number;
}) {
  const isSame = hasMatchingEntry(check);
  return (
    <g transform={`translate(${x} 0)`} class={isSame ? "stroke-good" : "stroke-bad"}>
      <path
        d={`M0 ${topY}V${bottomY}`}
        stroke-width={2}
        stroke-dasharray={isSame ? undefined : "3 4"}
      />
      <g
        transform={`translate(0 ${(topY + bottomY) / 2})`}
        stroke-width={2.5}
        stroke-linecap="round"
      >
        <circle r={11} class="fill-panel" stroke-width={1.5} />
        <path d={`M-5 -2.5h10M-5 2.5h10${isSame ? "" : "M3.5 -6.5l-7 13"}`} />
      </g>
    </g>
  );
}
