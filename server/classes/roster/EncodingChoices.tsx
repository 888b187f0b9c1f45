import { Alert } from "@/components/Alert.tsx";
import { ROSTER_ENCODINGS } from "./decode_text.ts";
import type { EncodingError } from "./encoding_error.ts";

/** Shows a file's cells in each possible encoding, as buttons that submit the form around them. */
export function EncodingChoices({ error }: { error: EncodingError }) {
  return (
    <>
      <Alert>
        <h2 class="text-2xl font-semibold tracking-tight">Choose the file's encoding</h2>
        <p class="mt-2 max-w-[70ch]">
          {`${error.message} Choose the first row below that is spelled correctly, and check ` +
            "all names in the preview. If no row is right, correct that line, and save the " +
            'file as "CSV UTF-8".'}
        </p>
      </Alert>
      <ul class="mt-4 grid gap-2">
        {error.previews.map(({ encoding, cells }) => (
          <li key={encoding}>
            <button
              type="submit"
              name="encoding"
              value={encoding}
              class="grid w-full items-baseline gap-x-6 rounded-md border border-muted bg-panel px-4 py-2 text-left hover:border-accent sm:grid-cols-[16rem_1fr]"
            >
              <span class="text-sm font-semibold text-accent">{ROSTER_ENCODINGS[encoding]}</span>
              <bdi class="notranslate [overflow-wrap:anywhere]">{cells.join(", ")}</bdi>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
