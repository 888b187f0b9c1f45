/**
 * The project's folder, without a slash at its end. This module is in files/, or in a bundle in
 * _fresh/commands/ or _fresh/site/.
 */
export const ROOT: string = import.meta.dirname!.replace(
  /[/\\](?:files|_fresh\/(?:commands|site))$/,
  "",
);
