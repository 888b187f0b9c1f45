/** Workbooks that are small as files, and large in memory. */
import assert from "node:assert/strict";
import { strToU8, unzipSync, zipSync } from "fflate";
import { writeXlsx } from "hucre/xlsx";
import { startSite } from "./start_site.ts";

/** Returns a workbook whose sheets each have two people, with XML before each given end tag. */
async function makeWorkbook(sheetCount: number, endTag = "", moreXml = ""): Promise<Uint8Array> {
  const rows = [
    ["name", "email"],
    ["Ada Birch", "ada@example.org"],
    ["Bob Elm", "bob@example.org"],
  ];
  const sheets = Array.from({ length: sheetCount }, (_, index) => ({ name: `S${index}`, rows }));
  const parts = unzipSync(await writeXlsx({ sheets }));
  for (const name of Object.keys(parts).filter((name) => name.endsWith(".xml"))) {
    const xml = new TextDecoder().decode(parts[name]);
    parts[name] = strToU8(xml.replace(endTag, moreXml + endTag));
  }
  return zipSync(parts, { level: 1 });
}

Deno.test("under a cap of 1 GB, a workbook is read or refused, and the site lives", async () => {
  const wrapper = Deno.build.os === "linux" ? ["prlimit", "--data=1000000000"] as const : undefined;
  const site = await startSite(undefined, { GRADERS: "0" }, wrapper);
  let cookie = "";
  const post = (path: string, body: BodyInit) =>
    fetch(site.url + path, { method: "POST", body, redirect: "manual", headers: { cookie } });
  const signedIn = await post("/teach/open", new URLSearchParams({ token: site.token }));
  cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
  const fields = {
    name: "Systems",
    timeZone: "UTC",
    lateRule: "mark",
    latePercent: "10",
    hiddenNames: "all",
    solutionsOpen: "passed",
  };
  const created = await post("/teach/cohorts/new", new URLSearchParams(fields));
  assert.equal(created.status, 303);
  const path = `${created.headers.get("location")!.match(/^\/teach\/cohorts\/\w+/)}/people/import`;
  const upload = async (bytes: Uint8Array) => {
    const form = new FormData();
    form.set("file", new Blob([bytes]), "roster.xlsx");
    const response = await post(path, form);
    return `${response.status} ${await response.text()}`;
  };

  const farCells = await upload(
    await makeWorkbook(3, "</sheetData>", '<row r="9999"><c r="SF9999"><v>1</v></c></row>'),
  );
  const manyStyles = await upload(await makeWorkbook(1, "</styleSheet>", "<a/>".repeat(8e6)));
  const damaged = await upload((await makeWorkbook(1)).subarray(0, 1_000));

  assert.match(farCells, /^200 [^]*ada@example\.org/);
  assert.match(manyStyles, /^422 [^]*too large: the limit is 384 MB of memory/);
  assert.match(damaged, /^422 [^]*could not be read/);
  assert.equal(await site.stop(), 0);
});
