/** The learner in whose name an access token submits. */
export interface TokenOwner {
  readonly name: string;
  /** False for an anonymous learner, whom the site knows only by a browser's cookie. */
  readonly hasAccount: boolean;
  /** Names of the learner's classes, without archived ones. */
  readonly cohorts: readonly string[];
}
