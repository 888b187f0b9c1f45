/**
 * Number of events that a counterexample shows, unless its violation comes later. The events after
 * a violation explain nothing, and there can be thousands of them.
 */
export const EVENTS_SHOWN = 30;

/**
 * Maximum number of events and of actions in a counterexample. A failure that needs more is
 * reported without one. Requests for replays and shared links must have room for this many.
 */
export const EVENTS_MAX = 5_000;

/** Maximum size of the run in a link to the viewer, as JSON. */
export const SHARED_RUN_BYTES_MAX = 2_000_000;
