/** Formats the time for reading and trying: "40 min", or "1 h 15 min" from an hour on. */
export function describeMinutes(minutes: number): string {
  const hours = Math.floor(minutes / 60);
  const minutesLeft = minutes % 60;
  return [hours > 0 && `${hours} h`, (minutesLeft > 0 || hours === 0) && `${minutesLeft} min`]
    .filter((part) => part !== false).join(" ");
}

/** Formats the number of exercises and their time: "4 exercises, 2 h 20 min". */
export function describeWorkload(exercises: readonly { readonly minutes: number }[]): string {
  const { length } = exercises;
  if (length === 0) return "No exercises";
  const time = describeMinutes(exercises.reduce((sum, { minutes }) => sum + minutes, 0));
  return `${length} ${length === 1 ? "exercise" : "exercises"}, ${time}`;
}
