/**
 * Marker line at the top of every file that learners must not see, such as solutions. A test checks
 * that it never reaches the browser.
 */
export const HIDDEN_LINE = "// hidden: " + ["truthlab", "hidden", "7f3a"].join("-");

/** Returns `HIDDEN_LINE` for a language whose comments begin with these characters. */
export function formatHiddenLine(comment: string): string {
  return HIDDEN_LINE.replace("//", comment);
}

/** Returns the code of a file in `solutions/`, without the comment lines at the top. */
export function removeTopComments(text: string): string {
  return text.replace(/^(?:(?:\/\/|#).*\n)+\n*/, "");
}
