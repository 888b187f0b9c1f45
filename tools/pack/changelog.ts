/** Returns the error for a release that has no entry in the changelog, or undefined if it has one. */
export function describeMissingEntry(changelog: string, version: string): string | undefined {
  const hasEntry = changelog.split(/^## /m).slice(1).some((section) => {
    const [heading, ...lines] = section.trim().split(/\r?\n/);
    return heading === version && lines.length > 0;
  });
  return hasEntry
    ? undefined
    : `CHANGELOG.md has no entry for this release: under "## ${version}", say what users gain ` +
      "and what they must do";
}
