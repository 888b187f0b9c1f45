/** Time after which a test stops waiting for a command. Far more than a busy machine needs. */
export const COMMAND_MS_MAX = 120_000;
