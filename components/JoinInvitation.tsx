/** Tells the staff of a cohort without members how learners can join. */
export function JoinInvitation({ joinUrl }: { joinUrl: string }) {
  return (
    <>
      <p class="font-serif text-xl leading-relaxed">
        Nobody has joined yet. Send this link to your learners. It contains the join code:
      </p>
      <p class="mt-4 select-all break-all rounded-xl border border-line bg-panel px-4 py-3 font-mono text-[0.9375rem]">
        {joinUrl}
      </p>
    </>
  );
}
