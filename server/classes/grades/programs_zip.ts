import { deflateSync, Zip, ZipPassThrough } from "fflate";
import { getLanguage } from "@/languages/languages.ts";
import type { Database } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { toFileName } from "@/server/people/to_file_name.ts";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";
import type { Person } from "../roster/list_people.ts";
import { selectCountedSubmission } from "./grades.ts";
import { giveWay } from "@/server/give_way.ts";
import { isAmong } from "@/server/db/is_among.ts";

/** Limits memory, and the time that other requests wait. */
const PROGRAMS_PER_QUERY = 50;
const MEMBERS_PER_QUERY = 25;

/**
 * Finds the submission that counts for each person and exercise. Returns their paths without the
 * extension, by id. The id makes a path unique, and never a name that Windows reserves.
 */
export async function listProgramPaths(
  db: Database,
  cohortId: string,
  people: readonly Person[],
  slugs: readonly string[],
): Promise<Map<string, string>> {
  const names = new Map(
    people.map(({ member, name, studentNumber }) => [member?.id, toFileName(name, studentNumber)]),
  );
  const paths = new Map<string, string>();
  const memberIds = people.flatMap(({ member }) => member?.id ?? []);
  for (const learnerIds of splitIntoBatches(memberIds, MEMBERS_PER_QUERY)) {
    const rows = await db.selectFrom("standings")
      .where("cohort_id", "=", cohortId).where("learner_id", "in", learnerIds)
      .where(isAmong(db, "slug", slugs))
      .where(({ not }) => not(IS_EXCUSED_STANDING))
      .select(["learner_id", "slug"])
      .select(selectCountedSubmission(cohortId).select("submissions.id").as("id"))
      .execute();
    for (const { id, learner_id, slug } of rows) {
      if (id !== null) paths.set(id, `${slug}/${names.get(learner_id)}_${id}`);
    }
  }
  return paths;
}

/** Writes a ZIP file with the programs of `listProgramPaths`, a few at a time. */
export async function* writeProgramsZip(
  db: Database,
  paths: ReadonlyMap<string, string>,
): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk);
  });
  for (const ids of splitIntoBatches([...paths.keys()], PROGRAMS_PER_QUERY)) {
    const programs = await db.selectFrom("submissions").where("id", "in", ids)
      .select(["id", "language", "source"]).execute();
    for (const { id, language, source } of programs) {
      await giveWay();
      const file = new DeflatedFile(paths.get(id) + getLanguage(language).extension);
      zip.add(file);
      file.push(new TextEncoder().encode(source), true);
    }
    yield await new Blob(chunks.splice(0)).bytes();
  }
  zip.end();
  yield* chunks;
}

/** A file of one chunk. fflate's `ZipDeflate` would keep each file's buffers until the end. */
class DeflatedFile extends ZipPassThrough {
  /** The ZIP format's number for "deflate". */
  override compression = 8;
  /** Unix, with mode 644. For MS-DOS, `unzip` would not read the name as UTF-8. */
  override os = 3;
  override attrs = 0o644 << 16;

  protected override process(chunk: Uint8Array, isFinal: boolean): void {
    this.ondata(null, deflateSync(chunk), isFinal);
  }
}
