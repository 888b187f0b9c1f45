export interface ListedProcess {
  readonly pid: number;
  readonly parent: number;
  readonly niceness: number;
  /** As `ps` prints it. That of a zombie starts with Z. */
  readonly state: string;
  readonly command: string;
}

export async function listProcesses(): Promise<ListedProcess[]> {
  const { stdout } = await new Deno.Command("prlimit", {
    args: ["--core=0", "ps", "-e", "-o", "pid=,ppid=,ni=,stat=,args="],
    stdin: "null",
  }).output();
  return new TextDecoder().decode(stdout).trim().split("\n").map((line) => {
    const fields = line.trim().split(/\s+/);
    const [pid, parent, niceness] = fields.map(Number);
    return { pid, parent, niceness, state: fields[3], command: fields.slice(4).join(" ") };
  });
}

/** Lists the descendants of some processes, parents first. */
export async function listDescendants(...pids: number[]): Promise<ListedProcess[]> {
  const processes = await listProcesses();
  const descendants = processes.filter(({ parent }) => pids.includes(parent));
  for (const { pid } of descendants) {
    descendants.push(...processes.filter(({ parent }) => parent === pid));
  }
  return descendants;
}

/** Kills a process that is not a child of this one. */
export async function killProcess(pid: number): Promise<void> {
  const args = ["--core=0", "kill", "-KILL", String(pid)];
  await new Deno.Command("prlimit", { args, stdin: "null" }).output();
}
