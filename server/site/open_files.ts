/** The system's limit on open files. Each connection counts as one. */

/** A browser opens up to six connections, so this is enough for about 600 without a proxy. */
const OPEN_FILES_MIN = 4_096;

const ADVICE = "Raise the limit with ulimit -n, or with LimitNOFILE under systemd.";

export const OUT_OF_FILES_LOG_LINE = {
  level: "error",
  event: "out-of-files",
  reason: `Too many open files, so the site has refused connections. ${ADVICE}`,
};

/**
 * Returns a warning if the limit is too low for a class.
 *
 * @param limit as `tools/launch.sh` reports it: Deno has no way to ask.
 */
export function describeLowFileLimit(limit: string | undefined): string | undefined {
  if (!(Number(limit) < OPEN_FILES_MIN)) return undefined;
  return `This process may have only ${limit} open files, and each browser takes up to six. ` +
    `A class needs ${OPEN_FILES_MIN} or more. ${ADVICE}`;
}

export function isOutOfFiles(error: unknown): boolean {
  return [error, (error as Error).cause].some((each) => /Too many open files/.test(String(each)));
}
