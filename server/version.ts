import config from "@/deno.json" with { type: "json" };

/**
 * Version of this program, from deno.json. Shown by the commands, the site's footer and in backups.
 */
export const VERSION: string = config.version;
