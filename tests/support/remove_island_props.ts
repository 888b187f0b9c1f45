/**
 * Removes the script with the islands' props from a page. Fresh leaves markup in them as it is, since a
 * script ends only at `</script`. If a prop could end the script, the rest of it stays in the result.
 */
export function removeIslandProps(html: string): string {
  return html.replace(/<script [^>]*>import \{ boot \}.*?<\/script/is, "");
}
