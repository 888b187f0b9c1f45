import { parseArgs, type ParseArgsConfig } from "node:util";
import { VERSION } from "@/server/version.ts";
import { explainToOperator } from "@/server/start_error.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { EXIT_USAGE, UsageError } from "./usage_error.ts";

type Options = NonNullable<ParseArgsConfig["options"]>;
type Values<CommandOptions extends Options> = ReturnType<
  typeof parseArgs<{ options: CommandOptions }>
>["values"];

/** Definition of a command. */
export interface Command<CommandOptions extends Options = Options> {
  /** Text for `--help`, from `tools/help/`. Its first indented line shows how to run the command. */
  readonly help: string;
  readonly options?: CommandOptions;
  /** Minimum and maximum number of arguments. Default: none. */
  readonly argumentCount?: readonly [min: number, max: number];
  /** Runs the command, and returns its exit code. Default: 0. */
  readonly run: (values: Values<CommandOptions>, words: string[]) => Promise<number | void>;
  /**
   * Returns the exit code of an expected error, whose message is enough for the user; undefined for
   * others.
   */
  readonly exitCodeOf?: (error: unknown) => number | undefined;
}

/** Runs a command with the arguments of this process, and exits. */
export async function runCommand<const CommandOptions extends Options>(
  command: Command<CommandOptions>,
): Promise<never> {
  Deno.exit(await runAndReport(command, Deno.args));
}

/** Runs a command, prints errors, and returns the exit code. */
export async function runAndReport<const CommandOptions extends Options>(
  command: Command<CommandOptions>,
  args: readonly string[],
): Promise<number> {
  try {
    const parsed = readArguments(command, args);
    if (typeof parsed !== "string") return await command.run(parsed.values, parsed.words) ?? 0;
    console.log(parsed);
    return 0;
  } catch (error) {
    const exitCode = error instanceof UsageError ? EXIT_USAGE : command.exitCodeOf?.(error);
    console.error(escapeControlCharacters(describeCommandError(error, exitCode !== undefined)));
    return exitCode ?? 1;
  }
}

/** Parses the arguments. Returns a text to print for `--help` and `--version`. */
function readArguments<CommandOptions extends Options>(
  { help, options, argumentCount: [min, max] = [0, 0] }: Command<CommandOptions>,
  args: readonly string[],
): { values: Values<CommandOptions>; words: string[] } | string {
  const allOptions = {
    ...options,
    help: { type: "boolean", short: "h" },
    version: { type: "boolean" },
  } as const;
  let parsed;
  try {
    parsed = parseArgs({ args: [...args], allowPositionals: true, options: allOptions });
  } catch (error) {
    // Keep the first sentence. The rest of the message explains arguments that start with a dash.
    throw new UsageError(`${(error as Error).message.split(/\.(?:\s|$)/)[0]}: see --help`);
  }
  const { values, positionals: words } = parsed;
  if ("help" in values && values.help === true) return help.trimEnd();
  if ("version" in values && values.version === true) return `Truthlab ${VERSION}`;
  if (words.length < min || words.length > max) {
    const usage = help.match(/^ {2}(.*(?:deno task|truthlab) .*)$/m)?.[1];
    throw new UsageError(usage === undefined ? help : `Usage: ${usage}`);
  }
  return { values: values as unknown as Values<CommandOptions>, words };
}

/** Describes an error. Unexpected ones are bugs, so they include the stack trace. */
function describeCommandError(error: unknown, isExpected: boolean): string {
  if (!(error instanceof Error)) return String(error);
  const isSystemError = "code" in error && typeof error.code === "string";
  return explainToOperator(error) ??
    (isExpected || isSystemError ? error.message : error.stack ?? error.message);
}
