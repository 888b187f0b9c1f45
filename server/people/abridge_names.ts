/** Lists a few names and counts the rest. Uses semicolons, since "Müller, Ada" has a comma. */
export function abridgeNames(names: readonly string[], shownMax = 5): string {
  const others = names.length - shownMax;
  const shown = names.slice(0, shownMax).join("; ");
  return others > 0 ? `${shown} and ${others.toLocaleString("en")} more` : shown;
}
