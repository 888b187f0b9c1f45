import { useEffect, useState } from "preact/hooks";

/**
 * Returns the part of the URL's fragment that the pattern's group matches, such as a secret code.
 * Browsers do not send the fragment, so the secret appears in no log, trace or Referer header.
 */
export function useFragment(pattern: RegExp): string | undefined {
  const [secret, setSecret] = useState<string>();
  useEffect(() => {
    const readAndRemove = () => {
      const [, found] = location.hash.match(pattern) ?? [];
      if (found === undefined) return;
      setSecret(found);
      // Remove the secret from the address bar and from bookmarks.
      history.replaceState(null, "", location.pathname);
    };
    readAndRemove();
    addEventListener("hashchange", readAndRemove);
    return () => removeEventListener("hashchange", readAndRemove);
  }, []);
  return secret;
}
