/** Starts the message about a value that cannot be copied. The simulator raises this error. */
export const REFUSAL = "a value that the simulator cannot copy";
