/* The protocol of mutual_exclusion.ts. Each node asks once and keeps its ticket, so one bit stands
 * for a request in flight, and one for a reply. All sets of nodes are bit masks. */
#define COUNT 4
#define PEERS ((1 << COUNT) - 1 - (1 << _pid))

mtype = { idle, waiting, inside, done };

mtype state[COUNT] = idle;
byte ticket[COUNT];
byte highest[COUNT];
byte awaited[COUNT];
byte deferred[COUNT];
/* By sender: the nodes to which a message is in flight. */
byte requests[COUNT];
byte replies[COUNT];
bool isOccupied;

#define RECEIVE(from) \
  :: d_step { \
       requests[from] & (1 << _pid) -> requests[from] = requests[from] & ~(1 << _pid); \
       highest[_pid] = (ticket[from] > highest[_pid] -> ticket[from] : highest[_pid]); \
       if \
       :: (state[_pid] == waiting || state[_pid] == inside) && \
          ticket[_pid] * COUNT + _pid < ticket[from] * COUNT + from -> \
          deferred[_pid] = deferred[_pid] | (1 << from) \
       :: else -> replies[_pid] = replies[_pid] | (1 << from) \
       fi \
     } \
  :: d_step { \
       replies[from] & (1 << _pid) -> replies[from] = replies[from] & ~(1 << _pid); \
       awaited[_pid] = awaited[_pid] & ~(1 << from); \
       if \
       :: awaited[_pid] == 0 -> state[_pid] = inside; assert(!isOccupied); isOccupied = true \
       :: else \
       fi \
     }

active [COUNT] proctype Contender() {
end:
  do
  :: d_step {
       state[_pid] == idle -> state[_pid] = waiting; ticket[_pid] = highest[_pid] + 1;
       awaited[_pid] = PEERS; requests[_pid] = PEERS
     }
  :: d_step {
       state[_pid] == inside -> state[_pid] = done; isOccupied = false;
       replies[_pid] = replies[_pid] | deferred[_pid]; deferred[_pid] = 0
     }
  RECEIVE(0)
  RECEIVE(1)
  RECEIVE(2)
  RECEIVE(3)
  od
}
