import { RequestError } from "./request_error.ts";

/**
 * Interval between heartbeats, shorter than the timeouts of proxies. Pages use them to detect a
 * lost connection.
 */
const HEARTBEAT_MS = 10_000;
/** Delay before browsers reconnect. */
const RECONNECT_MS = 1_000;

/** Maximum number of open streams per user. Each takes memory and one query per second. */
export const STREAMS_PER_USER_MAX = 24;

/** Number of open streams by user id. */
const openStreamsByUser = new Map<string, number>();

export interface EventSender {
  send(event: string, data: unknown): void;
  /** Ends the stream. The browser then reconnects. */
  end(): void;
}

/**
 * Returns a response that streams server-sent events, with regular heartbeats.
 *
 * @param userId id of the user whose streams are counted.
 * @param start starts sending, and returns a function to call when the stream has ended.
 * @throws RequestError if the user has too many open streams.
 */
export function createEventStream(
  userId: string,
  start: (sender: EventSender) => () => void,
): Response {
  const uncountStream = countStream(userId);
  const encoder = new TextEncoder();
  let stop = () => {};
  const stream = new ReadableStream<Uint8Array>({
    start(controller) {
      let hasEnded = false;
      const write = (text: string) => {
        if (!hasEnded) controller.enqueue(encoder.encode(text));
      };
      const send = (event: string, data: unknown) =>
        write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`);
      const heartbeat = setInterval(() => send("heartbeat", {}), HEARTBEAT_MS);
      let stopSending = () => {};
      stop = () => {
        hasEnded = true;
        clearInterval(heartbeat);
        uncountStream();
        stopSending();
      };
      const end = () => {
        if (hasEnded) return;
        stop();
        controller.close();
      };
      write(`retry: ${RECONNECT_MS}\n\n`);
      stopSending = start({ send, end });
      if (hasEnded) stopSending();
    },
    cancel: () => stop(),
  });
  return new Response(stream, {
    headers: {
      "Content-Type": "text/event-stream",
      // Prevent compression and buffering, which would delay events.
      "Cache-Control": "no-store, no-transform",
      "X-Accel-Buffering": "no",
    },
  });
}

/** Counts a stream. Returns a function that removes it from the count. */
function countStream(userId: string): () => void {
  const count = openStreamsByUser.get(userId) ?? 0;
  if (count >= STREAMS_PER_USER_MAX) {
    throw new RequestError(
      429,
      "too-many-streams",
      TOO_MANY_STREAMS_MESSAGE,
      TOO_MANY_STREAMS_RETRY_SECONDS,
    );
  }
  openStreamsByUser.set(userId, count + 1);
  return () => {
    const remaining = openStreamsByUser.get(userId)! - 1;
    if (remaining > 0) openStreamsByUser.set(userId, remaining);
    else openStreamsByUser.delete(userId);
  };
}

const TOO_MANY_STREAMS_RETRY_SECONDS = 10;
const TOO_MANY_STREAMS_MESSAGE =
  `This page is already open ${STREAMS_PER_USER_MAX} times: close some, or reload them.`;
