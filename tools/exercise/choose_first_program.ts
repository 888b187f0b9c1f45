/** Finds the learner's own program for an exercise's new folder. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import {
  chooseBeginning,
  type EarlierPart,
  explainChoice,
  explainWaiting,
  type Part,
  SPOILER_WARNING,
  START_LABELS,
  WAITING_LABEL,
} from "@/lib/workspace/earlier_part.ts";
import { readProgram } from "../grade/read_program.ts";
import type { FoundProgram } from "../real/find_programs.ts";
import { askToChoose, type Option } from "../terminal/ask_to_choose.ts";
import { type CarriedProgram, findExerciseFolder, isUntouchedCopy } from "./exercise_folder.ts";
import { chooseLanguage, nameProgramFile } from "./program_file.ts";

export interface EarlierPartSite {
  /** Returns undefined if the learner is not signed in, or the site does not answer. */
  fetchIfSignedIn(): Promise<EarlierPart | undefined>;
  signInAndFetch(): Promise<EarlierPart | undefined>;
  /** Returns the latest draft or submission of the exercise itself. Does not sign in. */
  fetchBegun(languages: readonly LanguageName[]): Promise<FoundProgram | undefined>;
}

export interface FirstProgramRequest {
  readonly slug: string;
  readonly folder: string;
  /** The value of `--language`. */
  readonly languageOption: string | undefined;
  /** The exercise's languages, the default first. */
  readonly languages: readonly LanguageName[];
  /** Undefined if the exercise continues none. */
  readonly earlier: Part | undefined;
  /** Begins the command that writes an exercise's folder. */
  readonly commandName: string;
  readonly readStarter: (slug: string, language: LanguageName) => Promise<string | undefined>;
  /** Undefined in a checkout. */
  readonly site?: EarlierPartSite;
  /** False for a script, which gets no offers. Default: whether the input is a terminal. */
  readonly isTerminal?: boolean;
  /** Default: `askToChoose`. */
  readonly ask?: typeof askToChoose;
}

export interface FirstProgram {
  readonly language: LanguageName;
  /** Undefined for the starter, or if the folder already has a program. */
  readonly carried?: CarriedProgram;
}

type Search = FirstProgramRequest & { readonly earlier: Part };

/**
 * Offers the program that the learner has begun on the site. Otherwise takes their pass of the
 * earlier part, or else the program in its folder, or else asks. Returns undefined if they choose
 * to do the earlier part first.
 */
export async function chooseFirstProgram(
  request: FirstProgramRequest,
): Promise<FirstProgram | undefined> {
  const { folder, languageOption, earlier, site, isTerminal = process.stdin.isTTY } = request;
  const language = chooseLanguage(languageOption, folder);
  const hasProgram = existsSync(locateProgram(folder, language));
  if (hasProgram || !request.languages.includes(language)) return { language };
  const languages = languageOption === undefined ? request.languages : [language];
  const begun = isTerminal ? await offerBegunProgram({ ...request, languages }) : undefined;
  if (begun !== undefined || earlier === undefined) return begun ?? { language };
  const search = { ...request, earlier, languages, isTerminal };
  return await findProgram(search, await site?.fetchIfSignedIn());
}

async function offerBegunProgram(
  { slug, languages, site, readStarter, ask = askToChoose }: FirstProgramRequest,
): Promise<FirstProgram | undefined> {
  const begun = await site?.fetchBegun(languages);
  if (begun === undefined) return undefined;
  const { source, language } = begun;
  if (source === await readStarter(slug, language)) return undefined;
  const question = `You've already started this exercise on the site, in ${
    getLanguage(language).title
  }.`;
  const isWanted = await ask(question, [
    [true, "Continue with that program"],
    [false, "Start from the beginning"],
  ]);
  const carried = { source, origin: "your program from the site", isOwnWork: true };
  return isWanted ? { language, carried } : undefined;
}

async function findProgram(
  search: Search,
  part: EarlierPart | undefined,
): Promise<FirstProgram | undefined> {
  const programs = part?.programs.filter(({ language }) => search.languages.includes(language));
  const pass = programs?.find(({ hasPassed }) => hasPassed);
  const waiting = programs?.find(({ waitingSource }) => waitingSource !== undefined);
  if (waiting !== undefined && search.isTerminal) {
    const { language, waitingSource } = waiting;
    const { ask = askToChoose, earlier: { slug } } = search;
    const options = [[true, WAITING_LABEL], [false, "Start from something else"]] as const;
    if (await ask(explainWaiting(search.earlier), options)) {
      const origin = `your latest submission of ${slug}`;
      return { language, carried: { source: waitingSource!, origin } };
    }
  }
  if (pass === undefined) {
    return await findLocalProgram(search) ?? await askHowToBegin(search, part);
  }
  const origin = `your last pass of ${search.earlier.slug}`;
  return { language: pass.language, carried: { source: pass.source, origin } };
}

/** Looks beside the new folder, and where the command would write the earlier part. */
async function findLocalProgram(
  { folder, earlier: { slug }, languages, readStarter }: Search,
): Promise<FirstProgram | undefined> {
  for (const place of [join(folder, "..", slug), await findExerciseFolder(slug, process.cwd())]) {
    for (const language of languages) {
      const path = locateProgram(place, language);
      if (!existsSync(path) || statSync(path).size === 0) continue;
      const source = await readProgram(path);
      const isUnchanged = source === await readStarter(slug, language) ||
        await isUntouchedCopy(path, source);
      if (!isUnchanged) return { language, carried: { source, origin: path } };
    }
  }
}

async function askHowToBegin(
  search: Search,
  part: EarlierPart | undefined,
): Promise<FirstProgram | undefined> {
  const { earlier, languages, languageOption, commandName, site, ask = askToChoose } = search;
  const language = part?.programs.find((each) => languages.includes(each.language))?.language ??
    languages[0];
  const { kind, source } = chooseBeginning(part, language);
  const origin = kind === "attempt" ? `your latest attempt at ${earlier.slug}` : undefined;
  const question = part === undefined
    ? `This part continues your program from “${earlier.title}”, but there is no ` +
      `${earlier.slug} folder with your work here. ${SPOILER_WARNING}`
    : explainChoice(part, language);
  const options: Option<"earlier" | "fetch" | "start">[] = [["earlier", "Do the earlier part"]];
  if (site !== undefined && part === undefined) {
    options.push(["fetch", "Sign in, and fetch your program from the site"]);
  }
  // A script gets the last option, so it still gets a folder.
  options.push(["start", START_LABELS[kind]]);
  const answer = await ask(question, options);
  if (answer === "fetch") return await findProgram(search, await site?.signInAndFetch());
  if (answer === "start") {
    return { language, carried: source === undefined ? undefined : { source, origin } };
  }
  const flag = languageOption === undefined ? "" : ` --language ${language}`;
  console.log(`To do the earlier part, run: ${commandName} ${earlier.slug}${flag}`);
}

function locateProgram(folder: string, language: LanguageName): string {
  return join(folder, nameProgramFile(getLanguage(language)));
}
