import { equal } from "node:assert/strict";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

/**
 * Simulates `systemd-run`. It applies the settings file after --setenv, and then starts the
 * command.
 */
const SYSTEMD_RUN = `#!/bin/sh
while [ "\${1#--}" != "$1" ]; do
  case "$1" in
    --setenv) export "$2"; shift ;;
    --uid | --gid | --working-directory | --property) shift ;;
  esac
  shift
done
PATH="$TOOLS:$PATH" DATA_DIR=/from/settings exec "$@"
`;

async function run(environment: Readonly<Record<string, string>>): Promise<string> {
  const tools = await Deno.makeTempDir();
  try {
    const programs = {
      "systemd-run": SYSTEMD_RUN,
      id: "#!/bin/sh\necho 0\n",
      deno: '#!/bin/sh\necho "$DATA_DIR: $*"\n',
    };
    for (const [name, text] of Object.entries(programs)) {
      await Deno.writeTextFile(`${tools}/${name}`, text, { mode: 0o755 });
    }
    const { stdout } = await new Deno.Command(Deno.execPath(), {
      args: ["task", "--eval", "deploy/truthlab-task backup 'a file.tar'"],
      clearEnv: true,
      signal: AbortSignal.timeout(PATIENCE_MS),
      env: { PATH: `${tools}:/usr/bin:/bin`, TOOLS: tools, ...environment },
    }).output();
    return new TextDecoder().decode(stdout);
  } finally {
    await Deno.remove(tools, { recursive: true });
  }
}

Deno.test("truthlab-task uses the service's data folder, or the one that was typed", async () => {
  equal(await run({}), "/from/settings: task --quiet backup a file.tar\n");
  equal(
    await run({ DATA_DIR: "/tmp/my copy" }),
    "/tmp/my copy: task --quiet backup a file.tar\n",
  );
});
