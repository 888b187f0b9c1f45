import type { FaultProfile, Range } from "@/engine/world/fault_profile.ts";
import type { Place } from "@/lib/scene/places.ts";

export const [MAP_WIDTH, MAP_HEIGHT] = [360, 175];

/**
 * Regions with their round trips from Virginia in milliseconds. The section names the sources of
 * these measurements.
 */
export const REGIONS = [
  { name: "Virginia", latitude: 38.9, longitude: -77.4, roundTripMs: 0 },
  { name: "Oregon", latitude: 45.8, longitude: -119.7, roundTripMs: 71 },
  { name: "Ireland", latitude: 53.3, longitude: -6.3, roundTripMs: 67 },
  { name: "Tokyo", latitude: 35.7, longitude: 139.7, roundTripMs: 145 },
  { name: "Singapore", latitude: 1.4, longitude: 103.8, roundTripMs: 217 },
  { name: "Sydney", latitude: -33.9, longitude: 151.2, roundTripMs: 230 },
];

export const LEADER_REGION = REGIONS[0].name;

export function projectToMap(latitude: number, longitude: number): Place {
  return {
    x: Math.round((longitude + 140) / 315 * MAP_WIDTH),
    y: Math.round((74 - latitude) / 122 * MAP_HEIGHT),
  };
}

/** Returns the delays of all links from and to the leader: half of the round trip each. */
export function createLinkDelays(): Pick<FaultProfile, "links"> {
  const links: Record<string, { readonly delayMs: Range }> = {};
  for (const { name, roundTripMs } of REGIONS.slice(1)) {
    const halfMs = Math.floor(roundTripMs / 2);
    links[`${LEADER_REGION}>${name}`] = { delayMs: [halfMs, halfMs] };
    links[`${name}>${LEADER_REGION}`] = { delayMs: [roundTripMs - halfMs, roundTripMs - halfMs] };
  }
  return { links };
}
