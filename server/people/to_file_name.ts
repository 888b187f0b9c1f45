/** In characters of up to four bytes: file systems allow names of 255 bytes. */
const NAME_LENGTH_MAX = 50;

/** Returns a person's name as part of a file name: "García, José" becomes "García_José". */
export function toFileName(name: string, studentNumber?: string | null): string {
  const words = `${name} ${studentNumber ?? ""}`.normalize().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return [...words.join("_")].slice(0, NAME_LENGTH_MAX).join("");
}
