/** Ends an error that a deleted name can cause in an exercise. */
export const UPGRADE_ADVICE = "If this exercise worked with an earlier Truthlab, follow " +
  '"Upgrade your exercises" in CHANGELOG.md. `truthlab --help` shows where that file is.';
