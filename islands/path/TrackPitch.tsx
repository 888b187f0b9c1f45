import type { Need, TrackOutline } from "@/lib/track_outline.ts";

/** Says what a learner builds in a track, and what it needs. */
export function TrackPitch(
  { track: { goal, needs, laterNeeds }, isFinished }: { track: TrackOutline; isFinished?: boolean },
) {
  const sentence = new Intl.ListFormat("en").formatToParts(needs.map(({ text }) => text));
  return (
    <>
      <p class="mt-1 font-serif text-[1.0625rem] leading-snug">
        {isFinished ? "You built" : "You'll build"} {goal}.
      </p>
      {needs.length > 0 && !isFinished && (
        <p class="mt-1.5 text-sm text-muted">
          First you need {sentence.map(({ type, value }) =>
            type === "literal"
              ? value
              : <NeedLink key={value} need={needs.find(({ text }) => text === value)!} />
          )}.
          {laterNeeds.map((need) => (
            <span key={need.neededBy + need.href}>
              {` For “${need.neededBy}”, you also need `}
              <NeedLink need={need} />
              {` from the track “${need.trackTitle}”.`}
            </span>
          ))}
        </p>
      )}
    </>
  );
}

function NeedLink({ need: { text, href } }: { need: Need }) {
  return (
    <a
      href={href}
      aria-current={false}
      class="underline decoration-line underline-offset-4 hover:text-ink"
    >
      {text}
    </a>
  );
}

/** Offers some tracks side by side. Each leads to its place in the table of contents. */
export function TrackChoice({ tracks, describeTime }: {
  tracks: readonly TrackOutline[];
  describeTime: (trackId: string) => string;
}) {
  return (
    <ul class="mt-6 grid gap-x-10 gap-y-8 sm:grid-cols-2 lg:grid-cols-3">
      {tracks.map((track) => (
        <li key={track.id} class="border-t-2 border-ink pt-3">
          <p class="text-sm text-muted">{describeTime(track.id)}</p>
          <h3 class="text-xl font-semibold tracking-tight">
            <a href={`/chapter#${track.id}`} class="text-accent underline-offset-4 hover:underline">
              {track.title}
            </a>
          </h3>
          <TrackPitch track={track} />
        </li>
      ))}
    </ul>
  );
}
