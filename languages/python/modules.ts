/**
 * The modules of the standard library that work in a program. All others can be imported too, but
 * a call of one of their functions raises an error. So does a call that would reach the host, sleep
 * or start a thread.
 */
export const WORKING_MODULES: readonly string[] = `
  abc bisect collections contextlib copy dataclasses enum functools heapq itertools json math
  operator re string typing
`.trim().split(/\s+/);
