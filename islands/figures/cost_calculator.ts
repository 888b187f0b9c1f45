/** An input field for a number, with its initial value. */
interface Field {
  readonly label: string;
  readonly unit: string;
  readonly initial: number;
}

export const INPUT_FIELDS = {
  sizeGb: { label: "Data", unit: "GB", initial: 100 },
  writesPerSecond: { label: "Writes", unit: "per second", initial: 200 },
  writeBytes: { label: "Size of a write", unit: "bytes", initial: 1000 },
  storagePrice: { label: "Storage of one copy", unit: "$ per GB and month", initial: 0.1 },
  trafficPrice: { label: "Traffic between regions", unit: "$ per GB", initial: 0.02 },
  regionRoundTripMs: { label: "Round trip between regions", unit: "ms", initial: 80 },
} as const satisfies Readonly<Record<string, Field>>;

export type InputName = keyof typeof INPUT_FIELDS;
export const INPUT_NAMES = Object.keys(INPUT_FIELDS) as InputName[];

export type InputValues = Readonly<Record<InputName, number>>;

export const INITIAL_INPUT_VALUES = Object.fromEntries(
  INPUT_NAMES.map((name) => [name, INPUT_FIELDS[name].initial]),
) as InputValues;

const COPIES_PER_OBJECT = 3;
/** Round trip within a region. */
const LOCAL_ROUND_TRIP_MS = 2;
/** Seconds in a month of 30 days. */
const SECONDS_PER_MONTH = 30 * 24 * 3600;
const BYTES_PER_GB = 1e9;

/** Costs and waiting times of three copies. Money is in dollars per month. */
export interface Cost {
  readonly storage: number;
  readonly traffic: number;
  readonly commitMs: number;
  /** Average number of writes that wait: rate times latency (Little's law, 1961). */
  readonly waitingWrites: number;
}

/** Computes what three copies cost: all in one region, or each in another. */
export function computeCost(numbers: InputValues, isMultiRegion: boolean): Cost {
  const { sizeGb, writesPerSecond, writeBytes, storagePrice, trafficPrice, regionRoundTripMs } =
    numbers;
  const remoteCopyCount = isMultiRegion ? COPIES_PER_OBJECT - 1 : 0;
  const commitMs = isMultiRegion ? regionRoundTripMs : LOCAL_ROUND_TRIP_MS;
  return {
    storage: COPIES_PER_OBJECT * sizeGb * storagePrice,
    traffic: remoteCopyCount * writesPerSecond * writeBytes * SECONDS_PER_MONTH / BYTES_PER_GB *
      trafficPrice,
    commitMs,
    waitingWrites: writesPerSecond * commitMs / 1000,
  };
}
