/** Returns the link with which learners join a cohort, by its join code or a personal code. */
export function createJoinUrl(origin: string, code: string): string {
  return `${origin}/account/sign-up?code=${code}`;
}
