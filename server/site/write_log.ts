import { StartError } from "@/lib/start_error.ts";

type Line = Readonly<Record<string, unknown>>;

let writeLine = writeToStdout;

/**
 * Chooses where the log goes.
 *
 * @param file a path, or "-" for standard output. Default: standard output, or only errors and
 *   warnings if that is a terminal.
 */
export function setLogDestination(file: string | undefined): void {
  if (file === undefined) {
    writeLine = Deno.stdout.isTerminal() ? printProblem : writeToStdout;
  } else if (file === "-") {
    writeLine = writeToStdout;
  } else {
    try {
      const logFile = Deno.openSync(file, { append: true, create: true, mode: 0o600 });
      writeLine = (line) => void logFile.writeSync(new TextEncoder().encode(`${toJson(line)}\n`));
    } catch (error) {
      throw new StartError(`Cannot write the log to ${file}: set LOG_FILE to a file that you own`, {
        cause: error,
      });
    }
  }
}

/** Writes a structured line to the log. */
export function writeLog(line: Line): void {
  writeLine(line);
}

function toJson(line: Line): string {
  return JSON.stringify({ time: new Date().toISOString(), ...line });
}

function writeToStdout(line: Line): void {
  console.log(toJson(line));
}

function printProblem({ level, event, path, reason, error }: Line): void {
  if (level === undefined && error === undefined) return;
  const time = new Date().toTimeString().slice(0, 8);
  console.error(
    [time, event, path, reason ?? error].filter((part) => part !== undefined).join(" "),
  );
}
