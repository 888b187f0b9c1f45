/** Returns the URL of a list with its filter and page. Leaves out empty parameters. */
export function createListUrl(path: string, params: Readonly<Record<string, string>>): string {
  const filled = Object.entries(params).filter(([, value]) => value !== "");
  return filled.length === 0 ? path : `${path}?${new URLSearchParams(filled)}`;
}
