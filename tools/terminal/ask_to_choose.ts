import process from "node:process";
import { createInterface } from "node:readline";
import { UsageError } from "./usage_error.ts";
import { detectScreen, wrapText } from "./wrap_text.ts";

export type Option<Value> = readonly [value: Value, label: string];

/**
 * Asks for the number of an option. Without a terminal, takes the last one, and says so.
 *
 * @throws UsageError if the input ends first.
 */
export async function askToChoose<Value>(
  question: string,
  options: readonly Option<Value>[],
): Promise<Value> {
  console.log(`${wrapText(question, detectScreen(), { head: "" })}\n`);
  if (!process.stdin.isTTY) {
    const [value, label] = options.at(-1)!;
    console.log(`The input is not a terminal, so the default applies: “${label}”.\n`);
    return value;
  }
  for (const [index, [, label]] of options.entries()) console.log(`  ${index + 1}  ${label}`);
  const prompt = () => process.stdout.write(`\nType a number from 1 to ${options.length}: `);
  const lines = createInterface({ input: process.stdin });
  try {
    prompt();
    for await (const line of lines) {
      const option = options[Number(line) - 1];
      if (option !== undefined) return option[0];
      prompt();
    }
  } finally {
    lines.close();
    console.log();
  }
  throw new UsageError("Nothing was chosen: run the command again");
}
