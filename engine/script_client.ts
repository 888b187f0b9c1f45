/** Name of the client that sends all commands of scripts. Stored runs contain it, and programs see it. */
export const SCRIPT_CLIENT = "story";
