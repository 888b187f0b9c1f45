/** Returns the fields with which a class's page "Exercises" ticks an exercise and sets its times. */
export function toTimeFields(
  slug: string,
  { opens = "", due = "" }: { opens?: string; due?: string },
): Record<string, string> {
  return { [`use-${slug}`]: "on", [`opens-${slug}`]: opens, [`due-${slug}`]: due };
}
