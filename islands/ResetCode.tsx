import { useEffect, useState } from "preact/hooks";
import { TextField } from "@/components/Field.tsx";
import { useFragment } from "./use_fragment.ts";

/**
 * Matches the code of a reset link in the URL's fragment: see `createResetLinkService`. The
 * fragment can also be the id of a page element, but those ids are shorter.
 */
const RESET_CODE_PATTERN = /^#([\w-]{32})$/;

/** Field for the code of a reset link. Without JavaScript, the visitor pastes the code. */
export default function ResetCode({ error }: { error?: string }) {
  const [typed, setTyped] = useState("");
  const codeFromUrl = useFragment(RESET_CODE_PATTERN);
  useEffect(() => setTyped(codeFromUrl ?? ""), [codeFromUrl]);
  return (
    <TextField
      label="Code"
      name="code"
      required
      autocomplete="off"
      spellcheck={false}
      value={typed}
      onInput={({ currentTarget }) => setTyped(currentTarget.value)}
      hint="The part of the link after #. It is filled in if you open the link."
      error={error}
    />
  );
}
