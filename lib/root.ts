/**
 * The project's folder, without a slash at its end. This module is in lib/, or in a bundle in
 * _fresh/commands/ or _fresh/site/.
 */
export const ROOT: string = import.meta.dirname!.replace(
  /[/\\](?:lib|_fresh\/(?:commands|site))$/,
  "",
);
