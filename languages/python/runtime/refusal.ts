/** Starts the message about a value that cannot be copied, which is no exception of the program. */
export const REFUSAL = "a value that the simulator cannot copy";
