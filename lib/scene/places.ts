export interface Place {
  readonly x: number;
  readonly y: number;
}

/** Returns points on a circle, clockwise from the top. */
export function placeInCircle(count: number, center: Place, radius: number): Place[] {
  return Array.from({ length: count }, (_, index) => {
    const angle = 2 * Math.PI * (index / count - 1 / 4);
    return {
      x: roundCoordinate(center.x + radius * Math.cos(angle)),
      y: roundCoordinate(center.y + radius * Math.sin(angle)),
    };
  });
}

/**
 * Returns a point between two others. `aside` is its distance to the right of the straight line.
 */
export function interpolatePlaces(from: Place, to: Place, share: number, aside = 0): Place {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  return {
    x: roundCoordinate(from.x + dx * share - aside * dy / length),
    y: roundCoordinate(from.y + dy * share + aside * dx / length),
  };
}

/** Rounds to tenths, so that server and browser render the same HTML. */
export function roundCoordinate(value: number): number {
  return Math.round(value * 10) / 10;
}
