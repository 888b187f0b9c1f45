import { useEffect, useRef } from "preact/hooks";
import { useFragment } from "./use_fragment.ts";

const TOKEN_PATTERN = /^#(teach-[\w-]+)$/;

/**
 * Field for the instructor's token. The site prints a link with the token when it starts for the
 * first time. If the page was opened with that link, the field is filled in and the form submitted
 * automatically.
 */
export default function InstructorToken({ isWrong }: { isWrong: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  const token = useFragment(TOKEN_PATTERN);
  useEffect(() => {
    if (token !== undefined) input.current!.form!.requestSubmit();
  }, [token]);
  return (
    <input
      ref={input}
      id="token"
      name="token"
      type="password"
      required
      value={token}
      autocomplete="current-password"
      aria-invalid={isWrong ? "true" : undefined}
      aria-describedby={isWrong ? "token-error" : undefined}
      class="min-w-0 flex-1 rounded-md border border-muted bg-panel px-3 py-2 font-mono text-sm"
    />
  );
}
