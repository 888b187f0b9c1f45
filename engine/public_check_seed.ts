/**
 * Seed of the public checks. It is constant, so that learners can see whether a change has fixed a
 * failure.
 */
export const PUBLIC_CHECK_SEED = 1;
