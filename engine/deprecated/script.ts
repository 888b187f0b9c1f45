export * from "../schedulers/script.ts";
export {
  /** @deprecated Use `DELIVERED_MESSAGES_MAX`. */
  DELIVERED_MESSAGES_MAX as DELIVERED_MAX,
  /** @deprecated Use `EXCHANGED_MESSAGES_MAX`. */
  EXCHANGED_MESSAGES_MAX as EXCHANGED_MAX,
  /** @deprecated Use `parseScript`. */
  parseScript as parseStory,
  /** @deprecated Use `runScript`. */
  runScript as playStory,
  /** @deprecated Use `ScenarioScript`. */
  type ScenarioScript as Story,
  /** @deprecated Use `ScriptError`. */
  ScriptError as StoryError,
  /** @deprecated Use `TIMER_FIRINGS_MAX`. */
  TIMER_FIRINGS_MAX as URGES_MAX,
} from "../schedulers/script.ts";
/** @deprecated Use `SETTLE_STEPS_MAX`: the same limit holds for `run` and `settle`. */
export { SETTLE_STEPS_MAX as RUN_STEPS_MAX } from "../world/world.ts";
