import { Timestamp } from "./Timestamp.tsx";

export interface RevokedListProps {
  /** Title of the list. */
  readonly title: string;
  readonly items: readonly {
    readonly name: string;
    readonly reason: string;
    readonly by: string | null;
    readonly at: string;
  }[];
}

/** Lists a learner's tokens or shared links that staff have revoked, with time and reason. */
export function RevokedList({ title, items }: RevokedListProps) {
  if (items.length === 0) return null;
  return (
    <section class="mt-12">
      <h2 class="text-2xl font-semibold tracking-tight">{title}</h2>
      <ul class="mt-3 border-t border-line">
        {items.map(({ name, reason, by, at }) => (
          <li key={at + name} class="border-b border-line py-3">
            <p class="break-words font-medium">{name}</p>
            <p class="break-words text-sm text-muted">
              By {by === null ? "staff" : `${by} (staff)`}, <Timestamp iso={at} />
            </p>
            <p class="mt-1 whitespace-pre-line break-words font-serif italic">“{reason}”</p>
          </li>
        ))}
      </ul>
    </section>
  );
}
