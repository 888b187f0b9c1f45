import { LRUCache } from "lru-cache";

const CACHE_BYTES_MAX = 64 * 1024 * 1024;
/** Generous size of a key and its entry, so that tiny answers count too. */
const ENTRY_BYTES = 500;
/** Other answers may depend on the machine's load. */
const LASTING_KINDS = ["played", "debugged"];

/** Shares replays that are under way, and keeps the most recently used answers. */
export class ReplayCache<Answer extends { readonly kind: string }> {
  readonly #pending = new Map<string, Promise<Answer>>();
  /** As JSON, whose size is known. */
  readonly #answers: LRUCache<string, string>;

  constructor(bytesMax: number = CACHE_BYTES_MAX) {
    this.#answers = new LRUCache({ maxSize: bytesMax, sizeCalculation: countBytes });
  }

  has(key: string): boolean {
    return this.#answers.has(key) || this.#pending.has(key);
  }

  /** Calls `replay` only if the answer is neither cached nor under way. */
  async get(key: string, replay: () => Promise<Answer>): Promise<Answer> {
    const json = this.#answers.get(key);
    if (json !== undefined) return JSON.parse(json);
    const pending = this.#pending.get(key) ?? replay().then((answer) => {
      if (LASTING_KINDS.includes(answer.kind)) this.#answers.set(key, JSON.stringify(answer));
      return answer;
    }).finally(() => this.#pending.delete(key));
    this.#pending.set(key, pending);
    return await pending;
  }
}

function countBytes(json: string): number {
  return ENTRY_BYTES + json.length * Uint16Array.BYTES_PER_ELEMENT;
}
