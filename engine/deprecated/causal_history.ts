export * from "../replicated/causal_history.ts";
export {
  /** @deprecated Use `CausalHistory`. */
  CausalHistory as Chronicle,
  /** @deprecated Use `ObservedRead`. */
  type ObservedRead as Shown,
} from "../replicated/causal_history.ts";
