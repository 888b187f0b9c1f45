/** Returns the link for joining a cohort with its join code or a personal code. */
export function createJoinUrl(origin: string, code: string): string {
  return `${origin}/account/sign-up?code=${code}`;
}
