import { useEffect, useState } from "preact/hooks";

export interface PermalinkOptions<State> {
  /** Id of the figure's frame. */
  readonly id: string;
  readonly initial: State;
  /**
   * Encodes the state. The result may only contain letters, digits and `-._~!$&'()*+,;=:@/?`, which
   * are allowed in a URL's fragment.
   */
  readonly write: (state: State) => string;
  /**
   * Decodes the output of `write`. Returns undefined for an invalid text, since anybody can edit a
   * URL.
   */
  readonly read: (text: string) => State | undefined;
}

/**
 * Keeps a figure's state in the URL as `#figure-name=state`, so that a link shows the same state.
 * Returns the state, a function to change it, and whether the link has a state that cannot be read.
 *
 * The server and the first rendering show `initial`. A state from the URL follows immediately
 * afterwards.
 */
export function usePermalink<State>(options: PermalinkOptions<State>) {
  const { id, initial, write, read } = options;
  const [state, setState] = useState(initial);
  const [isLinkInvalid, setIsLinkInvalid] = useState(false);
  useEffect(() => {
    const restoreStateFromUrl = () => {
      if (!location.hash.startsWith(formatFragment(id, ""))) return;
      const linkedState = readStateFromFragment(location.hash, { id, read });
      if (linkedState !== undefined) setState(() => linkedState);
      setIsLinkInvalid(linkedState === undefined);
      document.getElementById(id)?.scrollIntoView();
    };
    restoreStateFromUrl();
    addEventListener("hashchange", restoreStateFromUrl);
    return () => removeEventListener("hashchange", restoreStateFromUrl);
  }, []);
  const changeState = (next: State) => {
    setState(() => next);
    setIsLinkInvalid(false);
    history.replaceState(null, "", formatFragment(id, write(next)));
  };
  return [state, changeState, isLinkInvalid] as const;
}

export function formatFragment(id: string, text: string): string {
  return `#${id}=${text}`;
}

/**
 * Returns the figure's state in a URL's fragment; undefined if the fragment means something else.
 */
export function readStateFromFragment<State>(
  fragment: string,
  { id, read }: Pick<PermalinkOptions<State>, "id" | "read">,
): State | undefined {
  const prefix = `#${id}=`;
  if (!fragment.startsWith(prefix)) return undefined;
  try {
    return read(decodeURIComponent(fragment.slice(prefix.length)));
  } catch {
    // The fragment is not a valid URI component: it contains a single percent sign.
    return undefined;
  }
}
