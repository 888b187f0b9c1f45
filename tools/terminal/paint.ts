const TERMINAL_COLORS = { green: 32, red: 31, yellow: 33, cyan: 36, dim: 2, bold: 1 } as const;

export type Color = keyof typeof TERMINAL_COLORS;
export type Paint = (text: string, color: Color) => string;

export function createPaint(hasColor: boolean): Paint {
  return (text, color) => hasColor ? `\x1b[${TERMINAL_COLORS[color]}m${text}\x1b[0m` : text;
}
