import assert from "node:assert/strict";
import { sortHashes } from "./sorted_hashes.ts";
import * as fc from "fast-check";
import { comparePair, comparePrograms, findSharedLines, SAMPLE_SIZE } from "./compare_programs.ts";
import {
  findCommonHashes,
  findSimilarPairs,
  fingerprintProgram,
  measurePair,
  PARTNERS_MAX,
  selectClosestPairs,
  sortPairs,
} from "./find_similar_pairs.ts";
import { matchPassages } from "./match_passages.ts";
import { tokenizeTypeScript } from "./tokenize_typescript.ts";
import { GUARANTEE_THRESHOLD, hashTokenRuns, NOISE_THRESHOLD, winnow } from "./winnow.ts";

const SLUG = "vector-clock";
const solution = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
const NOTHING: ReadonlySet<number> = new Set();

const kindsOf = (source: string) => tokenizeTypeScript(source).map(({ kind }) => kind);

/** Generates tokens of only a few kinds, so that there are many chance matches. */
const aRun = (length: { minLength?: number; maxLength?: number }) =>
  fc.array(fc.constantFrom(..."abcdefgh"), length);

Deno.test("tokenizeTypeScript() ignores names, literals, comments and layout", () => {
  const source = `export function merge(a: Clock, b: Clock): Clock {
  // The larger of both.
  const out: Clock = { ...a };
  for (const id of Object.keys(b)) out[id] = Math.max(out[id] ?? 0, b[id]);
  return out;
}
`;
  const copied = `export function join(left, right) {
  const result = {...left}
  for (const node of Object.keys(right))
    result[node] = Math.max(result[node] ?? 7,
      right[node]) /* taken over */
  return result
}`;

  assert.deepEqual(kindsOf(copied), kindsOf(source));
});

Deno.test("tokenizeTypeScript() returns the line of each token", () => {
  const lines = tokenizeTypeScript("type A = {\n  a: 1;\n};\nlet b: A;\nb = 1;\n").map(({ line }) =>
    line
  );

  assert.deepEqual(lines, [4, 4, 5, 5, 5]);
});

Deno.test("winnow() always detects a shared run of the guaranteed length", async () => {
  await fc.assert(
    fc.property(
      aRun({ minLength: GUARANTEE_THRESHOLD, maxLength: 40 }),
      fc.tuple(aRun({ maxLength: 60 }), aRun({ maxLength: 60 })),
      fc.tuple(aRun({ maxLength: 60 }), aRun({ maxLength: 60 })),
      (run, [before, after], [otherBefore, otherAfter]) => {
        const one = [...before, ...run, ...after];
        const other = [...otherBefore, ...run, ...otherAfter];

        const otherHashes = new Set(winnow(other).map(({ hash }) => hash));
        assert.ok(winnow(one).some(({ hash }) => otherHashes.has(hash)));
        assert.ok(matchPassages(one, other, NOTHING).length > 0);
      },
    ),
  );
});

Deno.test("winnow() selects enough fingerprints for the guarantee", () => {
  const createKinds = (name: string, count: number) =>
    Array.from({ length: count }, (_, index) => `${name} ${index}`);
  for (let round = 0; round < 200; round++) {
    // The programs share only this run, which has the minimum length.
    const run = createKinds(`shared ${round}`, GUARANTEE_THRESHOLD);
    const one = winnow([...createKinds("one", 30), ...run, ...createKinds("later", 30)]);
    const other = winnow([...createKinds("other", 30), ...run, ...createKinds("end", 30)]);

    const otherHashes = new Set(other.map(({ hash }) => hash));
    assert.ok(one.some(({ hash }) => otherHashes.has(hash)), `round ${round}`);
  }
  // If several hashes are equal, the last one is selected. So a file with one repeated token has
  // few fingerprints.
  assert.equal(
    winnow(Array.from({ length: 40 }, () => "a"))[0].at,
    GUARANTEE_THRESHOLD - NOISE_THRESHOLD,
  );
  assert.deepEqual(winnow(createKinds("short", NOISE_THRESHOLD - 1)), []);
  assert.equal(winnow(createKinds("one run", NOISE_THRESHOLD)).length, 1);
});

Deno.test("matchPassages() ignores the given fingerprints", () => {
  const kinds = Array.from({ length: 40 }, (_, index) => `${index}`);

  assert.equal(matchPassages(kinds, kinds, NOTHING).length, 1);
  assert.deepEqual(matchPassages(kinds, kinds, new Set(hashTokenRuns(kinds))), []);
});

Deno.test("matchPassages() returns only equal tokens, and each token once", async () => {
  // Generates tokens of only two kinds, so that many parts match by chance.
  const aRepetitiveRun = fc.array(fc.constantFrom("a", "b"), { minLength: 40, maxLength: 80 });
  await fc.assert(fc.property(aRepetitiveRun, aRepetitiveRun, (one, other) => {
    const passages = matchPassages(one, other, NOTHING);

    const seenPositions = new Set<number>();
    for (const passage of passages) {
      assert.ok(passage.length >= NOISE_THRESHOLD);
      for (let each = 0; each < passage.length; each++) {
        assert.equal(one[passage.one + each], other[passage.other + each]);
        assert.ok(!seenPositions.has(passage.one + each));
        seenPositions.add(passage.one + each);
      }
    }
  }));
});

Deno.test("matchPassages() matches a copy from the first token to the last", async () => {
  await fc.assert(fc.property(aRun({ minLength: NOISE_THRESHOLD, maxLength: 200 }), (kinds) => {
    const [passage, ...rest] = matchPassages(kinds, kinds, NOTHING);

    assert.deepEqual(passage, { one: 0, other: 0, length: kinds.length });
    assert.deepEqual(rest, []);
  }));
});

Deno.test("matchPassages() handles a file with one token repeated thousands of times", () => {
  const kinds = Array.from({ length: 5_000 }, () => "a");

  assert.equal(matchPassages(kinds, kinds, NOTHING)[0].length, 5_000);
});

Deno.test("matchPassages() handles a file with two alternating tokens", () => {
  const kinds = Array.from({ length: 20_000 }, (_, index) => index % 2 === 0 ? "name" : "+");

  assert.equal(matchPassages(kinds, kinds, NOTHING)[0].length, 20_000);
});

Deno.test("findSimilarPairs() ranks a renamed copy first, and ignores the given code", async () => {
  const starter = kindsOf("export function start(a, b) { if (a > b) return a; return b + 1; }");
  const copied = solution.replaceAll("merge", "unite").replaceAll("clock", "vector");
  const programs = [
    fingerprintProgram("original", kindsOf(solution)),
    fingerprintProgram("copy", kindsOf(copied)),
    fingerprintProgram("starter", [...starter]),
    fingerprintProgram("starter too", [...starter]),
    fingerprintProgram(
      "own",
      kindsOf("export class A { b() { while (true) { this.c.push([1]); } } }"),
    ),
  ];

  const found = await findSimilarPairs(programs, new Set(hashTokenRuns(starter)));
  const pairs = await selectClosestPairs(found.pairs, 10);

  assert.deepEqual([pairs[0].one, pairs[0].other, pairs[0].similarity], ["original", "copy", 1]);
  assert.ok(!pairs.some(({ one, other }) => one === "starter" && other === "starter too"));
});

Deno.test("findSimilarPairs() ignores code that most programs share, if there are enough programs", async () => {
  const custom = [..."abcdefghabcdefghhgfedcbahgfedcba"];
  // Each program continues with its own tokens.
  const make = (index: number) =>
    fingerprintProgram(`p${index}`, [
      ...custom,
      ...Array.from({ length: 40 }, (_, each) => `${index} ${each}`),
    ]);

  const compare = async (length: number) => {
    const programs = Array.from({ length }, (_, index) => make(index));
    return await findSimilarPairs(programs, await findCommonHashes(programs, NOTHING));
  };

  const [threePrograms, twelvePrograms] = [await compare(3), await compare(12)];

  assert.equal(threePrograms.pairs.length, 3);
  assert.equal(twelvePrograms.pairs.length, 0);
});

/** Returns the tokens of a near copy of one of a dozen programs. */
function createNearCopy(index: number, ownLength = 30): string[] {
  const createKinds = (name: string, length: number) =>
    Array.from({ length }, (_, each) => `${name} ${each}`);
  return [...createKinds(`original ${index % 12}`, 150), ...createKinds(`own ${index}`, ownLength)];
}

Deno.test("findSimilarPairs() finds every pair in a small class", async () => {
  const aClass = fc.array(fc.array(fc.constantFrom("a", "b"), { minLength: 60, maxLength: 90 }));
  await fc.assert(fc.asyncProperty(aClass, async (all) => {
    const programs = all.map((kinds, index) => fingerprintProgram(`${index}`, kinds))
      .filter(({ fingerprints }) => fingerprints.length >= 4);
    const expected = programs
      .flatMap((one, at) => programs.slice(at + 1).map((other) => measurePair(one, other)))
      .filter(({ shared }) => shared > 0);

    const { pairs, hasAllPairs } = await findSimilarPairs(programs, NOTHING);

    assert.deepEqual([new Set(pairs), hasAllPairs], [new Set(expected), true]);
  }));
});

Deno.test("findSimilarPairs() ranks a copy first among thousands of near copies", async () => {
  const programs = [...Array(2_400).keys(), 1_999]
    .map((index, at) => fingerprintProgram(`p${at}`, createNearCopy(index)));

  const { pairs, hasAllPairs } = await findSimilarPairs(programs, NOTHING);

  const [first, second] = await selectClosestPairs(pairs, 2);
  assert.deepEqual([first.one, first.other, first.similarity], ["p1999", "p2400", 1]);
  assert.ok(second.similarity < 1 && !hasAllPairs);
});

Deno.test("findSimilarPairs() lists each of many identical programs, in few pairs", async () => {
  const program = fingerprintProgram("", createNearCopy(0));
  const programs = Array.from({ length: 1_000 }, (_, index) => ({ ...program, id: `p${index}` }));

  const { pairs } = await findSimilarPairs(programs, NOTHING);

  assert.ok(pairs.length <= programs.length * PARTNERS_MAX);
  assert.equal(new Set(pairs.map(({ one, other }) => `${one} ${other}`)).size, pairs.length);
  assert.equal(new Set(pairs.flatMap(({ one, other }) => [one, other])).size, programs.length);
  assert.deepEqual(await selectClosestPairs(pairs, 100), sortPairs(pairs).slice(0, 100));
});

Deno.test("comparePair() gives the list's figure from a sample of a large class", async () => {
  // This code is common in the sample, but not in the whole class.
  const toSource = (index: number) => {
    const terms = [...(7 ** 19 + (index % 150) * 987_654_321_987).toString(5)];
    const own = `let a = 1 ${terms.map((digit) => `${"+-*/%"[+digit]} b`).join(" ")};`;
    return `${index < SAMPLE_SIZE ? LOOP : ""}${own}`;
  };
  const programs = Array.from(
    { length: 3 * SAMPLE_SIZE },
    (_, index) => ({ id: `${index}`, source: toSource(index) }),
  );
  const ours = [{ id: "ours", source: `${LOOP}${solution}` }];
  programs.push({ id: "600", source: solution });
  const options = { language: "typescript", ours, sample: programs.slice(0, SAMPLE_SIZE) } as const;
  const find = (id: string) => [...ours, ...programs].find((each) => each.id === id)!;

  const { pairs, ourMatches } = await comparePrograms(programs, [], options);

  assert.equal(ourMatches.length, 1);
  for (const { one, other, similarity } of [...pairs.slice(0, 10), ...ourMatches]) {
    assert.equal((await comparePair([find(one), find(other)], [], options)).similarity, similarity);
  }
});

const LOOP = `export function sum(all: number[]) {
  let total = 0;
  for (const each of all) {
    if (each > 0) total += each;
    else total -= each;
  }
  return total;
}
`;

Deno.test("comparePrograms() compares programs that parse, and lists the others", async () => {
  const programs = [
    { id: "one", source: LOOP },
    { id: "two", source: LOOP.replaceAll("total", "result") },
    { id: "torn", source: "export function (" },
    { id: "other", source: "export const a = 1;" },
  ];

  const { pairs, unreadable } = await comparePrograms(programs, []);

  assert.deepEqual(unreadable, ["torn"]);
  assert.deepEqual(pairs.map(({ one, other, similarity }) => [one, other, similarity]), [[
    "one",
    "two",
    1,
  ]]);
  assert.deepEqual((await comparePrograms(programs, [LOOP])).pairs, []);
  // An invalid starter excludes nothing.
  assert.equal((await comparePrograms(programs, ["export function ("])).pairs.length, 1);
});

Deno.test("findSharedLines() returns the matching lines of both programs", () => {
  const copy = `// My own work.\nconst mine = 1;\n\n${LOOP.replaceAll("each", "one")}`;
  const options = { common: NOTHING, language: "typescript" } as const;

  const [lines, ...rest] = findSharedLines(LOOP, copy, options);

  assert.deepEqual([lines.one, lines.other, rest], [[1, 8], [4, 11], []]);
  assert.equal(lines.tokens, kindsOf(LOOP).length);
  assert.deepEqual(findSharedLines(LOOP, "export function (", options), []);
});

Deno.test("findSimilarPairs() finds a copy even if many programs share each of its passages", async () => {
  // Programs 0 to 1,023 have every combination of five passages in four variants.
  const programs = Array.from({ length: 1_025 }, (_, index) => {
    const code = Math.min(index, 1_023);
    const hashes = [0, 1, 2, 3, 4].map((place) => 4 * place + (code >> 2 * place) % 4);
    const fingerprints = sortHashes(hashes);
    return { id: `${index}`, fingerprints, tokenRunHashes: fingerprints };
  });

  const { pairs } = await findSimilarPairs(programs, new Set());

  const copies = pairs.filter(({ similarity }) => similarity === 1);
  assert.deepEqual(copies.map(({ one, other }) => [one, other]), [["1023", "1024"]]);
});
