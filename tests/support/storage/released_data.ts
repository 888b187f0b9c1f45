/** Data folders as the releases have left them. */
import { DatabaseSync } from "node:sqlite";
import { unpackTar } from "modern-tar";
import { DATABASE_FILE } from "@/server/data_files.ts";

/** Writes the data of a release into a folder, and returns the folder. Default: a new one. */
export async function unpackRelease(version: string, folder?: string): Promise<string> {
  const dataDir = folder ?? await Deno.makeTempDir();
  const packed = new Blob([await Deno.readFile(`tests/releases/${version}.backup.tar.gz`)]);
  const entries = await unpackTar(packed.stream().pipeThrough(new DecompressionStream("gzip")));
  for (const { header, data } of entries.filter(({ header }) => header.name !== "manifest.json")) {
    await Deno.writeFile(`${dataDir}/${header.name}`, data!);
  }
  return dataDir;
}

/** Returns the tables of a data folder, with their rows. */
export function dumpDatabase(dataDir: string): unknown {
  using db = new DatabaseSync(`${dataDir}/${DATABASE_FILE}`);
  return db.prepare("select name, sql from sqlite_schema where type = 'table' order by name").all()
    .map((table) => [table, db.prepare(`select * from "${table.name}"`).all()]);
}

export function listNames(folder: string): string[] {
  return Array.from(Deno.readDirSync(folder), ({ name }) => name).sort();
}
