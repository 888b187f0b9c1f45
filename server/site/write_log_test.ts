import assert from "node:assert/strict";
import { setLogDestination, writeLog } from "./write_log.ts";

Deno.test("the log follows a rotation, and counts the lines that it could not write", async () => {
  const folder = await Deno.makeTempDir();
  const read = (name: string) =>
    Deno.readTextFileSync(`${folder}/${name}`).trim().split("\n")
      .map((line) => JSON.parse(line)).map(({ event, lines }) => [event, lines].join(" ").trim());
  setLogDestination(`${folder}/log`);
  try {
    writeLog({ event: "first" });
    await Deno.rename(`${folder}/log`, `${folder}/log.1`);
    await Deno.mkdir(`${folder}/log`);
    writeLog({ event: "lost" });
    writeLog({ event: "lost" });
    await Deno.remove(`${folder}/log`);
    writeLog({ event: "last" });
  } finally {
    setLogDestination(undefined);
  }

  assert.deepEqual(read("log.1"), ["first"]);
  assert.deepEqual(read("log"), ["log-dropped 2", "last"]);
});
