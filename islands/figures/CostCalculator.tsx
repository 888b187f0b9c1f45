import { useState } from "preact/hooks";
import type { FigureDescription } from "@/lib/section.ts";
import {
  computeCost,
  type Cost,
  INITIAL_INPUT_VALUES,
  INPUT_FIELDS,
  INPUT_NAMES,
  type InputName,
  type InputValues,
} from "./cost_calculator.ts";
import { ControlGroup } from "./kit/ControlGroup.tsx";
import { FigureFrame } from "./kit/FigureFrame.tsx";

export const about: FigureDescription = {
  title: "What do three copies cost?",
  inWords:
    "The reader enters an amount of data, a number of writes, and prices. A table compares three copies in one region with three copies on three continents. Storage costs the same in both cases. On three continents, each write is also sent to two other regions, which has to be paid for, and takes a round trip between them. In the meantime, more writes are waiting. A month has 30 days. Machines and traffic to users are not included.",
};

/**
 * Figure: compares the costs of three copies in one region with those of copies on three
 * continents.
 */
export default function CostCalculator() {
  const [numbers, change] = useState(INITIAL_INPUT_VALUES);
  return (
    <FigureFrame
      id="figure-cost-calculator"
      about={about}
      task="What would three copies of your data cost? Enter your own numbers."
    >
      <ControlGroup label="Your numbers">
        <div class="grid w-full grid-cols-2 gap-x-5 gap-y-3 sm:grid-cols-3">
          {INPUT_NAMES.map((name) => (
            <CostInput
              key={name}
              name={name}
              value={numbers[name]}
              onChange={(value) => change({ ...numbers, [name]: value })}
            />
          ))}
        </div>
      </ControlGroup>
      <CostComparison numbers={numbers} />
    </FigureFrame>
  );
}

function CostInput({ name, value, onChange }: {
  name: InputName;
  /** NaN if the reader has entered no valid number. */
  value: number;
  onChange: (value: number) => void;
}) {
  const { label, unit, initial } = INPUT_FIELDS[name];
  const isValid = !Number.isNaN(value);
  return (
    <label class="text-sm leading-snug">
      <span class="block font-medium">{label}</span>
      <input
        type="number"
        min={0}
        step="any"
        defaultValue={`${initial}`}
        aria-invalid={!isValid}
        onInput={({ currentTarget: { valueAsNumber } }) =>
          onChange(valueAsNumber >= 0 ? valueAsNumber : NaN)}
        class="mt-1 w-full rounded-md border border-line bg-panel px-2 py-1 tabular-nums"
      />
      <span class={isValid ? "text-muted" : "text-bad"}>{isValid ? unit : "Enter 0 or more."}</span>
    </label>
  );
}

const NUMBER_FORMAT = new Intl.NumberFormat("en-US", { maximumSignificantDigits: 3 });
const MONEY_FORMAT = new Intl.NumberFormat("en-US", { style: "currency", currency: "USD" });
const formatMs = (durationMs: number) => `${NUMBER_FORMAT.format(durationMs)} ms`;

interface CostRow {
  readonly name: string;
  readonly key: keyof Cost;
  readonly format: (value: number) => string;
}

const COST_ROWS: readonly CostRow[] = [
  { name: "Storage per month", key: "storage", format: MONEY_FORMAT.format },
  { name: "Traffic per month", key: "traffic", format: MONEY_FORMAT.format },
  { name: "Time for a write", key: "commitMs", format: formatMs },
  { name: "Writes that wait at any moment", key: "waitingWrites", format: NUMBER_FORMAT.format },
];

function CostComparison({ numbers }: { numbers: InputValues }) {
  const costs = [computeCost(numbers, false), computeCost(numbers, true)];
  return (
    <div class="px-4 pb-4">
      <table class="w-full text-[0.9375rem] leading-snug">
        <caption class="sr-only">What three copies cost</caption>
        <thead class="text-sm text-muted">
          <tr>
            <td />
            <th scope="col" class="pl-3 text-right align-bottom font-normal">one region</th>
            <th scope="col" class="pl-3 text-right align-bottom font-normal">three continents</th>
          </tr>
        </thead>
        <tbody>
          {COST_ROWS.map(({ name, key, format }) => (
            <tr key={name} class="border-t border-line">
              <th scope="row" class="py-2 text-left font-normal">{name}</th>
              {costs.map((cost, index) => (
                <td key={index} class="py-2 pl-3 text-right font-semibold tabular-nums">
                  {Number.isNaN(cost[key]) ? "–" : format(cost[key])}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
