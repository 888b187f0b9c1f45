/** Runs a command, and returns its output. Throws if it fails. */
export async function runProgram(
  [command, ...args]: readonly string[],
  cwd = Deno.cwd(),
): Promise<string> {
  const { success, stdout, stderr } = await new Deno.Command(command, { args, cwd, stdin: "null" })
    .output();
  const [output, errors] = [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes));
  if (!success) throw new Error(`${args.join(" ")} failed in ${cwd}: ${errors}${output}`);
  return output;
}
