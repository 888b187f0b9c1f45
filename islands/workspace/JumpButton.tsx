import type { SourcePosition } from "@/engine/types.ts";

/** Button that jumps to a position in the program, if there is one. */
export function JumpButton(
  { place, jump }: { place: SourcePosition | undefined; jump: (place: SourcePosition) => void },
) {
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
