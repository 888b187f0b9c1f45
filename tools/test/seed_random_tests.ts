/** Runs before each test module, so that property tests try the same inputs every time. */
import * as fc from "fast-check";

fc.configureGlobal({ seed: 1 });
