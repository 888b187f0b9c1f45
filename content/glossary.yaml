# Terms by name: what each is, in one sentence or two; `also`: true synonyms only; `see`: the slug
# of the section that explains it. Plurals with s are found by themselves.

acceptor:
  is: In Paxos, a node that votes on proposals, and remembers what it has promised and accepted.
  see: paxos
acknowledgment:
  is: A message that confirms that another message has arrived and, usually, has been processed.
  also: [acknowledgement, ack]
  see: unknown-outcome
anti-entropy:
  is: "Repair in the background: replicas compare their data, and send each other what differs."
  see: quorums
AppendEntries:
  is: In Raft, the message that the leader uses to send log entries to its followers. Without entries, it serves as a heartbeat.
  see: raft-log
asynchronous:
  is: Without any time limit. In an asynchronous system, a message may take any amount of time. With asynchronous replication, a server confirms a write before the other copies have it.
  see: system-model
availability:
  is: In everyday use, how reliably a service answers. In the CAP theorem, the property that every working node answers every request.
  also: [available]
  see: cap-and-calm
ballot:
  is: In Paxos, one numbered attempt to get a value chosen. It corresponds to Raft's term.
  also: [proposal number]
  see: paxos
Byzantine:
  is: A Byzantine fault is one where a node may do anything at all, such as telling different things to different nodes.
  also: [Byzantine fault, Byzantine failure]
  see: byzantine-generals
Byzantine fault tolerance:
  is: The ability of a protocol to stay correct although some nodes lie.
  also: [BFT, Byzantine fault tolerant]
  see: byzantine-generals
CALM:
  is: The theorem that only monotonic programs can do without coordination and still reach the same final result in whatever order their messages arrive.
  see: calm
candidate:
  is: In Raft, a node that has started an election and asks the others for their votes.
  see: raft-states
CAP:
  is: The theorem that a system cannot be both linearizable and available at every node while messages between two groups of nodes are lost.
  also: [CAP theorem, Brewer's theorem]
  see: cap-and-calm
causal broadcast:
  is: Causal delivery, with the added promise that every node delivers every message exactly once.
  see: causal-delivery
causal consistency:
  is: The guarantee that if you see an effect, you also see its causes.
  also: [causally consistent]
  see: guarantees
causal delivery:
  is: Delivering each message only after all the messages that could have caused it.
  see: causal-delivery
CheckQuorum:
  is: An addition to Raft that makes a leader step down if it no longer hears from a majority.
  see: reality-check
clock skew:
  is: The difference between the times that two clocks show at the same moment.
  see: clock-skew
commit index:
  is: In Raft, the index of the last log entry that a node knows to be committed.
  also: [commitIndex]
  see: raft-log
commit wait:
  is: In Spanner, the time that a transaction waits until its timestamp is certainly in the past.
  see: truetime
committed:
  is: A log entry is committed when no other entry can ever take its place, whichever node is the leader.
  see: raft-commit-rule
commutative:
  is: An operation is commutative if the order of its inputs does not change the result. Addition is an example.
  see: crdts
compare-and-set:
  is: An operation that writes a new value only if the old one is still what you expect, in a single step.
  also: [compare-and-swap, CAS]
  see: quorums
concurrent:
  is: Two events are concurrent if neither could have known of the other, however far apart they are in time.
  also: [concurrency]
  see: vector-clocks
consensus:
  is: Getting nodes to decide on one value. No two decide differently (agreement), the value is one that was proposed (validity), and every node that doesn't crash eventually decides (termination).
  see: truth-is-negotiated
consistent cut:
  is: One point in each node's history, chosen so that every message received before these points was also sent before them.
  see: consistent-snapshots
consistent hashing:
  is: A way to assign keys to servers by placing both on a ring of hash values. When a server joins or leaves, only its own share of the keys moves.
  see: sharding
convergence:
  is: Copies converge if they end up in the same state once they have received the same changes.
  also: [converge]
  see: crdts
coordination:
  is: Waiting for answers from other nodes before you continue.
  see: calm
CRDT:
  is: Conflict-free replicated data type. Each replica can change the data on its own, and merging the replicas always gives the same result.
  also: [conflict-free replicated data type]
  see: crdts
deterministic:
  is: A deterministic program always does the same thing for the same input. It does not use randomness.
  see: flp
deterministic simulation:
  is: Testing a system in a simulator that controls the network, the clocks and the disks, so that a seed repeats a run exactly.
  also: [DST]
  see: testing
distributed snapshot:
  is: The state of every node at a consistent cut, with the messages that were in flight across it. The Chandy-Lamport algorithm records one with markers, while the system keeps running.
  also: [Chandy-Lamport, global snapshot]
  see: consistent-snapshots
dotted version vector:
  is: A version vector that also names the event that created this version. It can tell two concurrent writes apart even if they went through the same server.
  also: [DVV]
  see: siblings
durability:
  is: The property that a confirmed write survives the failures you planned for.
  also: [durable]
  see: failover
Election Safety:
  is: "One of Raft's five promises: each term has at most one leader."
  see: raft-states
election timeout:
  is: In Raft, the time that a follower waits for a heartbeat before it starts an election. It is chosen at random.
  see: raft-states
eventual consistency:
  is: The guarantee that all copies eventually become the same if writing stops and all messages arrive. It promises nothing else.
  also: [eventually consistent]
  see: guarantees
exactly-once:
  is: A request may arrive many times, but takes effect only once. The sender retries, and the receiver recognizes the duplicates.
  see: unknown-outcome
external consistency:
  is: Spanner's name for strict serializability.
  see: truetime
failover:
  is: The switch from a primary that has failed to a standby.
  see: failover
failure detector:
  is: Code that guesses which nodes are down, usually from missing heartbeats. It can mistake a slow node for a dead one.
  see: system-model
fencing token:
  is: A number that increases each time a lock gets a new holder. The storage refuses a write if it has already seen a larger number, in a read or a write.
  also: [fencing]
  see: leader-reads
finality:
  is: The property that a decision can no longer be undone.
  see: bitcoin-fork
FLP:
  is: The theorem that no deterministic protocol can guarantee all three properties of consensus (agreement, validity and termination) if messages may take any amount of time and one node may crash.
  see: flp
follower:
  is: In Raft, a node that copies the leader's log and votes in elections.
  see: raft-states
G-Counter:
  is: A counter that only grows. It has one count for each replica, and a merge takes the larger count for each of them.
  also: [grow-only counter]
  see: crdts
gossip:
  is: "A way to spread changes: from time to time, each replica exchanges its state with another one that it can reach."
  also: [epidemic protocol]
  see: crdts
happened before:
  is: One event happened before another if information could have traveled from the first to the second.
  also: [happens before, happens-before]
  see: vector-clocks
heartbeat:
  is: A regular message that says "I am still here". In Raft, it also says "I am still the leader".
  see: working-cluster
hybrid logical clock:
  is: A clock that combines the time of day with a counter, so that an effect never gets a smaller timestamp than its cause.
  also: [hybrid clock, HLC]
  see: truetime
idempotency key:
  is: An ID that a request shares with all its retries, so that the server carries out the request only once.
  see: unknown-outcome
idempotent:
  is: An operation is idempotent if doing it several times has the same effect as doing it once.
  also: [idempotence, idempotency]
  see: unknown-outcome
incarnation number:
  is: In SWIM, a version number on all news about a node. Only that node raises it, to refute a suspicion.
  see: gossip-membership
InstallSnapshot:
  is: In Raft, the message that carries the leader's snapshot to a follower that needs entries that the leader has deleted.
  see: raft-snapshots
invariant:
  is: A statement about the data that must always be true, such as "No seat is sold twice".
  see: decision
joint consensus:
  is: Raft's way to change several members at once. For a while, every decision needs a majority of the old members and a majority of the new ones.
  also: [joint configuration]
  see: raft-members
Lamport clock:
  is: A counter for events. Each message carries its sender's count, and the receiver continues from the larger of this count and its own. So an effect always gets a larger number than its cause.
  also: [Lamport timestamp]
  see: vector-clocks
lastApplied:
  is: In Raft, the index of the last entry that a node has carried out. It follows the commit index, and never passes it.
  see: raft-reference
last writer wins:
  is: The rule that keeps the version with the largest timestamp and drops all others.
  also: [LWW, last-writer-wins, last write wins]
  see: clock-skew
leader:
  is: The node that decides the order of commands for all others, until another node replaces it.
  see: working-cluster
Leader Append-Only:
  is: "One of Raft's five promises: a leader never changes or deletes entries in its own log."
  see: raft-log
Leader Completeness:
  is: "One of Raft's five promises: once an entry is committed, the leader of every later term has it."
  see: raft-log
lease:
  is: A permission that expires after a certain time, such as the permission to lead or to hold a lock.
  see: leader-reads
linearizable:
  is: A system is linearizable if it behaves as if there were a single copy of the data, and as if each operation took effect at one moment between its start and its end.
  also: [linearizability, atomic consistency]
  see: guarantees
linearization point:
  is: The instant between the call and the answer at which an operation seems to take effect.
  see: guarantees
liveness:
  is: The property that something useful eventually happens, such as a decision.
  also: [make progress, makes progress]
  see: system-model
log:
  is: A list of commands that a server applies in order.
  see: working-cluster
log compaction:
  is: Deleting old log entries, usually after saving a snapshot of the state that they led to.
  see: raft-snapshots
logical clock:
  is: A clock that counts events instead of measuring time. Lamport clocks and vector clocks are logical clocks.
  see: vector-clocks
Log Matching:
  is: "One of Raft's five promises: if two logs have an entry with the same index and term, they are identical up to that entry."
  see: raft-log
majority:
  is: More than half of all members, including those that do not answer.
  also: [majorities]
  see: split-brain
matchIndex:
  is: In Raft, the last entry that the leader knows a follower has stored. The leader uses it to decide what is committed.
  also: [match index]
  see: raft-reference
membership change:
  is: Adding servers to a running cluster, or removing them.
  also: [reconfiguration, configuration change]
  see: raft-members
Merkle tree:
  is: A tree in which each hash covers the hashes below it. Two replicas can find where their data differs by comparing only a few hashes.
  also: [hash tree]
  see: quorums
model checker:
  is: A program that visits every state that a small system can reach, and checks its properties in each.
  also: [model checking]
  see: testing
monotonic:
  is: A question is monotonic if new information can add to its answer, but never take anything back.
  see: calm
monotonic clock:
  is: A clock that never goes back. You can use it to measure durations on one machine, but you cannot compare it with another machine's.
  see: truetime
Multi-Paxos:
  is: Paxos for a whole log. A leader runs the first phase once, and only the second for each entry.
  see: paxos
mutant:
  is: A copy of a program with one deliberate mistake, which the program's tests should catch.
  see: testing
MVCC:
  is: Multiversion concurrency control. A database keeps old versions of each row, so that readers can see the data as of one moment without taking locks.
  also: [multiversion concurrency control, multi-version concurrency control]
  see: reading-the-past
nextIndex:
  is: In Raft, the entry that the leader will send a follower next. It is a guess, which the leader lowers when the follower refuses.
  also: [next index]
  see: raft-reference
non-voting member:
  is: A server that receives the log but counts toward no majority, for example while it catches up.
  also: [non-voter]
  see: raft-members
no-op:
  is: A log entry that changes nothing. A new Raft leader commits one, which commits all older entries in its log too.
  also: [noop]
  see: raft-commit-rule
NTP:
  is: Network Time Protocol. A machine uses it to set its clock by asking a time server over the network.
  also: [Network Time Protocol]
  see: clock-skew
operational transformation:
  is: A way to merge concurrent edits to a text, by adjusting the positions in each edit for the effects of the others.
  also: [OT]
  see: shared-text
optimistic concurrency:
  is: Changing data without a lock, and trying again if someone else has changed it first.
  also: [OCC, optimistic locking]
  see: kubernetes
OR-Set:
  is: Observed-remove set. Each time an item is added, it gets a new tag. A removal deletes only the tags that its author had seen.
  also: [observed-remove set]
  see: crdt-operations
outbox pattern:
  is: Storing an outgoing message in the same transaction as the data, and sending it afterward until the receiver confirms it.
  also: [transactional outbox]
  see: unknown-outcome
PACELC:
  is: An extension of CAP. During a partition, you choose between availability and consistency. Otherwise, you choose between latency and consistency.
  see: cap-and-calm
partial synchrony:
  is: The assumption that messages may be slow for a while, but that the network eventually delivers them within a time limit.
  also: [partially synchronous]
  see: system-model
partition:
  is: A network failure that splits the nodes into groups. Messages between the groups do not arrive.
  also: [network partition]
  see: system-model
partition tolerance:
  is: "The P in CAP: a system keeps its promises even if the network loses any number of messages between its nodes."
  also: [partition tolerant]
  see: cap-and-calm
Paxos:
  is: A family of consensus protocols. Paxos is older than Raft and survives the same faults.
  see: paxos
PBFT:
  is: Practical Byzantine Fault Tolerance, the best-known consensus protocol that survives lying nodes.
  also: [Practical Byzantine Fault Tolerance]
  see: pbft
PN-Counter:
  is: A counter that can also count down. It consists of two grow-only counters.
  see: crdts
PreVote:
  is: An addition to Raft that makes a node ask whether it could win an election before it increases its term.
  also: [pre-vote]
  see: reality-check
primary:
  is: The server that accepts writes, while other servers copy them.
  see: failover
proof of work:
  is: The solution to a puzzle that takes a lot of computing power. Bitcoin follows the valid chain with the most proof of work.
  also: [PoW]
  see: bitcoin-fork
proposer:
  is: In Paxos, a node that tries to get a value chosen.
  see: paxos
quorum:
  is: A group of nodes that is large enough to make a decision. Quorums are chosen to overlap, as any two majorities do, or a read quorum and a write quorum if R + W > N.
  see: split-brain
Raft:
  is: A consensus protocol with a leader, designed to be easy to understand.
  see: raft-states
read repair:
  is: Updating stale replicas during a read, by sending them the newest value that the read found.
  see: quorums
read your writes:
  is: The session guarantee that a client sees everything that it has written, whichever replica answers.
  also: [read-after-write]
  see: guarantees
ReadIndex:
  is: A way to read up-to-date values from a Raft leader without writing to the log. The leader first asks a majority whether it is still the leader.
  see: leader-reads
reconcile:
  is: To compare the current state with the intended state, and take the next step toward it.
  also: [reconciling]
  see: kubernetes
replica:
  is: One of several copies of the same data, or the server that stores it.
  see: truth-is-negotiated
RequestVote:
  is: In Raft, the message in which a candidate asks for a vote. It names the index and term of the last entry in its log.
  see: raft-reference
resource version:
  is: In Kubernetes, the version of an object, which changes with every write.
  also: [resourceVersion]
  see: kubernetes
round trip:
  is: The time from sending a message to receiving its answer.
  also: [RTT, round-trip time]
  see: multi-region
RPC:
  is: Remote procedure call. A request to another machine and its answer, made to look like a function call. Either message can be lost.
  also: [remote procedure call]
  see: system-model
safe time:
  is: The timestamp up to which a replica is sure to have every write. A read at a later timestamp has to wait.
  see: reading-the-past
safety:
  is: The property that nothing wrong ever happens, such as two contradictory decisions.
  see: system-model
sequential consistency:
  is: The guarantee that everyone sees all operations in one order, which keeps each client's own order. Between different clients, it does not have to match real time.
  also: [sequentially consistent]
  see: guarantees
serializable:
  is: Transactions are serializable if the result is the same as if they had run one after the other, in some order.
  also: [serializability]
  see: guarantees
session guarantee:
  is: A promise to a single client, for example that it always sees its own writes.
  see: guarantees
shard:
  is: One part of the data of a large database. Each shard belongs to one group of servers, and can move to another.
  also: [sharding]
  see: sharding
sibling:
  is: One of several concurrent versions of a value that still have to be merged.
  see: siblings
snapshot:
  is: A copy of the complete state at one moment. In Raft, it replaces the log entries that led to this state.
  see: raft-snapshots
snapshot isolation:
  is: The guarantee that a transaction reads the data as of one moment, and commits only if no concurrent transaction has changed the same rows. It is weaker than serializability.
  see: reading-the-past
split brain:
  is: A failure where two parts of a system both believe that they are in charge, and both accept writes.
  also: [split-brain]
  see: split-brain
split vote:
  is: An election in which the votes are divided among the candidates, so that none gets a majority.
  see: raft-states
stable property:
  is: A property of a system that stays true once it is true, such as being deadlocked.
  see: consistent-snapshots
stale:
  is: An answer is stale if it was correct once but is now out of date.
  see: leader-reads
standby:
  is: A server that copies the primary's data and is ready to take over.
  see: failover
state machine replication:
  is: Keeping servers identical by starting them in the same state and having them apply the same commands in the same order.
  also: [replicated state machine, RSM, SMR]
  see: working-cluster
State Machine Safety:
  is: "One of Raft's five promises: no two nodes ever apply different entries at the same index."
  see: raft-log
state transfer:
  is: Sending a server's whole state to another, such as a new backup, which replaces its own with it.
  see: primary-backup
strict serializability:
  is: The guarantee that all transactions have a single order, and that this order matches real time.
  also: [strictly serializable]
  see: guarantees
strong consistency:
  is: A loose term that usually means linearizability. Check how a product's manual defines it.
  also: [strongly consistent]
  see: guarantees
strong eventual consistency:
  is: The guarantee that replicas with the same updates hold the same state, and that every update eventually arrives.
  also: [SEC]
  see: crdts
SWIM:
  is: A protocol in which nodes detect failures by pinging one peer at a time, and spread the news by gossip.
  see: gossip-membership
system model:
  is: The assumptions that a protocol makes about messages, machines and clocks.
  see: system-model
term:
  is: In Raft, a numbered period of time with at most one leader. Every election starts a new one.
  see: working-cluster
three-phase commit:
  is: Two-phase commit with an extra round, so that participants can finish without the coordinator. A partition can make them disagree.
  also: [3PC]
  see: two-phase-commit
tombstone:
  is: A marker for deleted data, so that an old copy does not bring it back.
  see: crdt-operations
total-order broadcast:
  is: Delivering all messages to everyone in the same order. This is exactly as hard as consensus.
  also: [atomic broadcast, total order broadcast]
  see: quorums
TrueTime:
  is: Google's clock service. It returns an interval that contains the true time.
  see: truetime
Two Generals problem:
  is: Two parties must act together or not at all, but any message between them can be lost. No number of confirmations can guarantee that they do.
  also: [coordinated attack problem]
  see: unknown-outcome
two-phase commit:
  is: A protocol for transactions that span several groups of servers. A coordinator first asks all of them to promise to commit. If all of them do, it tells them to commit.
  also: [2PC]
  see: two-phase-commit
validator:
  is: In a proof-of-stake blockchain, a node that has deposited money and votes on blocks.
  see: bitcoin-fork
vector clock:
  is: "A clock that counts, for each machine, how many of its events you know about. By comparing two vector clocks, you can tell whether one event could have known of the other."
  also: [vector timestamp]
  see: vector-clocks
version vector:
  is: "A list with one count for each replica: how many of its writes are included. It looks like a vector clock, but it compares versions of a value instead of events."
  see: siblings
view change:
  is: In PBFT, the replacement of a primary that the backups have given up on.
  see: pbft
view service:
  is: A service that decides which server is the primary and which is the backup, and announces that in numbered views.
  see: primary-backup
votedFor:
  is: In Raft, the candidate that got a node's vote in the current term. It is kept on disk, so that the node never votes twice.
  see: raft-reference
wall clock:
  is: A clock that shows the time of day. It can be wrong, and it can jump forward or backward.
  also: [time-of-day clock]
  see: clock-skew
write-ahead log:
  is: A file in which a server records each change before applying it, so that it can recover from a crash. Raft's log is one.
  also: [WAL]
  see: raft-log
write skew:
  is: Two concurrent transactions each change something that the other has only read, and together they break a rule that each of them checked.
  see: reading-the-past
