import { findErrorPosition, type SourcePosition } from "./find_error_position.ts";

/** Button that jumps to the line in an error message, if it names one. */
export function JumpButton(
  { message, jump }: { message: string; jump: (place: SourcePosition) => void },
) {
  const place = findErrorPosition(message);
  if (place === undefined) return null;
  return (
    <button
      type="button"
      onClick={() => jump(place)}
      class="text-sm font-semibold text-accent"
    >
      Go to line {place.line}
    </button>
  );
}
