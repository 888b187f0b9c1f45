import { escapeControlCharacters, toPrintableJson } from "@/lib/control_characters.ts";
import { StartError } from "../start_error.ts";

type Line = Readonly<Record<string, unknown>>;

let writeLine = writeToStdout;
let droppedCount = 0;

/**
 * Chooses where the log goes.
 *
 * @param file a path, or "-" for standard output. Default: standard output, or only errors and
 *   warnings if that is a terminal.
 */
export function setLogDestination(file: string | undefined): void {
  if (file === undefined) writeLine = Deno.stdout.isTerminal() ? printProblem : writeToStdout;
  else writeLine = file === "-" ? writeToStdout : openLogFile(file);
}

/** Writes a structured line to the log. If that fails, drops it, and says so in a later line. */
export function writeLog(line: Line): void {
  try {
    if (droppedCount > 0) writeLine({ level: "warn", event: "log-dropped", lines: droppedCount });
    droppedCount = 0;
    writeLine(line);
  } catch {
    droppedCount++;
  }
}

/** Reopens a regular file for every line, so that it can be renamed or deleted at any time. */
function openLogFile(path: string): (line: Line) => void {
  const open = (): Deno.FsFile => Deno.openSync(path, { append: true, create: true, mode: 0o600 });
  let first: Deno.FsFile;
  try {
    first = open();
  } catch (error) {
    throw new StartError(`Cannot write the log to ${path}: set LOG_FILE to a file that you own`, {
      cause: error,
    });
  }
  // The reader of a pipe would see the end of the file after every line.
  if (isPipe(first)) return createAppender((write) => write(first));
  first.close();
  return createAppender((write) => {
    using file = open();
    write(file);
  });
}

/** Tries to seek, since `stat` would need permission to read the log. */
function isPipe(file: Deno.FsFile): boolean {
  try {
    file.seekSync(0, Deno.SeekMode.End);
    return false;
  } catch {
    return true;
  }
}

/** A full disk may cut off a line. The next one then still starts on a line of its own. */
function createAppender(
  withFile: (write: (file: Deno.FsFile) => void) => void,
): (line: Line) => void {
  let isInsideLine = false;
  return (line) =>
    withFile((file) => {
      let rest = new TextEncoder().encode(`${isInsideLine ? "\n" : ""}${toJson(line)}\n`);
      while (rest.length > 0) {
        rest = rest.subarray(file.writeSync(rest));
        isInsideLine = rest.length > 0;
      }
    });
}

function toJson(line: Line): string {
  return toPrintableJson({ time: new Date().toISOString(), ...line });
}

function writeToStdout(line: Line): void {
  console.log(toJson(line));
}

function printProblem({ level, event, path, reason, error }: Line): void {
  if (level !== "error" && level !== "warn" && error === undefined) return;
  const time = new Date().toTimeString().slice(0, 8);
  const parts = [time, event, path, reason ?? error].filter((part) => part !== undefined);
  console.error(escapeControlCharacters(parts.join(" ")));
}
