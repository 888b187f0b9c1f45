/** The warning for a program that reads the time where its context has no `now`, or it has none. */
export const NO_CLOCK_WARNING: string =
  "This exercise gives your code no clock to read, so the time here is always 0. To order events, " +
  "use only what your methods get, or count.";
