import { h } from "preact";
import { renderToString } from "preact-render-to-string";

/** Returns the result of a hook's first call. Its effects don't run, and its state never changes. */
export function callHook<Result>(hook: () => Result): Result {
  let result: Result;
  renderToString(h(() => void (result = hook()), null));
  return result;
}
