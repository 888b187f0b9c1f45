import { interpolatePlaces, type Place } from "@/lib/scene/places.ts";

export const LINK_BUTTON_RADIUS = 10;

/** Distance of messages from the middle of their link, so that opposite ones do not overlap. */
const DISTANCE_FROM_LINK = 6;
/** Distance at which a message passes the middle of its link's button. */
const DISTANCE_FROM_BUTTON = 19;
/** Distance before the button at which a message starts to swerve. */
const SWERVE_LENGTH = 44;

/**
 * Returns the place of a message that keeps to the right of its link, and swerves around the link's
 * button.
 *
 * @param share Position on the link, from 0 (`from`) to 1 (`to`).
 */
export function placeBesideLink(from: Place, to: Place, share: number, button?: Place): Place {
  const distance = button === undefined
    ? Infinity
    : measureDistance(interpolatePlaces(from, to, share), button);
  const swerve = Math.cos(Math.min(1, distance / SWERVE_LENGTH) * Math.PI / 2) ** 2;
  const aside = DISTANCE_FROM_LINK + (DISTANCE_FROM_BUTTON - DISTANCE_FROM_LINK) * swerve;
  return interpolatePlaces(from, to, share, aside);
}

/**
 * Returns the radius of the largest circle around a place that touches no button. A message shrinks
 * to it where it crosses the button of another link.
 */
export function measureRoom(at: Place, buttons: readonly Place[]): number {
  const distance = Math.min(...buttons.map((button) => measureDistance(at, button)));
  return Math.max(0, Math.floor(10 * (distance - LINK_BUTTON_RADIUS - 1)) / 10);
}

function measureDistance(one: Place, other: Place): number {
  return Math.hypot(one.x - other.x, one.y - other.y);
}
