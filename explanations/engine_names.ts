/**
 * A trace has the names of its program's language, such as `vote_granted`. The viewer recognizes
 * them by the engine's names, such as `voteGranted`.
 */

export function toEngineName(name: string): string {
  return name.replace(/(?<=[a-z])_([a-z])/g, (_, letter) => letter.toUpperCase());
}
