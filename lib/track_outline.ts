/** What the plan says about a track, apart from its stops. */
export interface TrackOutline {
  readonly id: string;
  readonly title: string;
  /** Completes "You'll build". */
  readonly goal: string;
  readonly needs: readonly Need[];
  readonly laterNeeds: readonly LaterNeed[];
  /** The idea of each part, by its title. */
  readonly ideas: Readonly<Record<string, string>>;
}

/** A link to something that a track builds on. */
export interface Need {
  readonly text: string;
  readonly href: string;
}

/** An exercise of another track, which only one of this track's exercises needs. */
export interface LaterNeed extends Need {
  readonly trackTitle: string;
  /** Title of the exercise that needs it. */
  readonly neededBy: string;
}
