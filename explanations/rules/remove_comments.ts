/**
 * Removes the comments that tie a task to its checks, except in code. An editor would show them,
 * and Markdown hides the rest of a line that begins with one.
 */
export function removeComments(markdown: string): string {
  return markdown.replace(/(```.*?```|`[^`]*`)|\s*<!--.*?-->/gs, "$1");
}
