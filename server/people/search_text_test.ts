import assert from "node:assert/strict";
import { createPersonMatcher } from "./search_text.ts";

/** A person's text, and searches that find it. */
const MATCHES: Readonly<Record<string, readonly string[]>> = {
  "José Müller": ["jose", "MULLER", "mueller", "Müller, José", "ller  jos", "Mu\u0308ller"],
  "Jose\u0301 Mu\u0308ller": ["José", "mueller"],
  "Jose Muller": ["José Müller"],
  "Jörg Weiß": ["weiss", "WEIẞ"],
  "Søren Łukasiewicz": ["soren lukas", "SØREN", "soeren"],
  "İpek Yılmaz": ["ipek yilmaz", "IPEK YILMAZ", "İPEK"],
  "Đặng Thị Hương": ["huong dang"],
  "Οδυσσέας": ["ΟΔΥΣ", "οδυσσεας"],
  "Seán O’Brien-Lee": ["o'brien", "obrien", "brien–lee"],
  "Sean O'Brien": ["O’Brien"],
  "김민준": ["민준"],
  "jm_7@Uni.example": ["JM_7@", "<jm_7@uni.example>"],
};

Deno.test("a search ignores case, accents, apostrophes and the order of words", () => {
  for (const [text, searches] of Object.entries(MATCHES)) {
    for (const search of searches) assert.ok(createPersonMatcher(search)([text]), search);
  }
});

Deno.test("a search needs all of its words, in any of a person's texts, and has no wildcards", () => {
  const finds = (search: string) => createPersonMatcher(search)(["Mira Holm", null, "007001"]);

  assert.deepEqual(["", "holm 7001"].map(finds), [true, true]);
  assert.deepEqual(["mira berg", "%", "M_ra", "null"].map(finds), [false, false, false, false]);
});
