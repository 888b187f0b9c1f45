import { getLanguage, type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import type { EarlierPart } from "@/lib/workspace/earlier_part.ts";
import type { EarlierPartSite } from "../exercise/choose_first_program.ts";
import type { FoundProgram, SitePrograms } from "../real/find_programs.ts";
import { describeNetworkError } from "../submit/describe_network_error.ts";
import type { SiteLogin } from "../submit/site_client.ts";
import { SUBMIT_EXIT_CODES, SubmitError } from "../submit/submit_error.ts";
import { ensureSignedIn, findToken } from "./sign_in.ts";

const REQUEST_MS_MAX = 60_000;

interface Attempt {
  readonly id: string;
  readonly slug: string;
  readonly language?: LanguageName;
  readonly createdAt: string;
  readonly verdict: { readonly verdict: string } | null;
}

interface Draft {
  readonly source: string;
  readonly updatedAt: string | null;
}

/** Fetches the programs that the learner wrote on a site. Signs in at the first request. */
export function createSitePrograms(server: string): SitePrograms {
  let signedIn: ReturnType<typeof ensureSignedIn> | undefined;
  return readPrograms(async (path) => {
    signedIn ??= ensureSignedIn(server, "To fetch your programs");
    const advice = "try again later, or name a file with --store";
    return await fetchJson((await signedIn).site, path, advice);
  });
}

function readPrograms(
  get: <Body>(path: string) => Promise<Body | undefined>,
  languages: readonly LanguageName[] = LANGUAGES.map(({ name }) => name),
): SitePrograms {
  const listAttempts = async (slug: string) =>
    (await get<Attempt[]>(`/api/exercises/${slug}/attempts`) ?? [])
      .filter(({ language }) => languages.includes(getLanguage(language).name));
  async function fetchSubmission(attempt: Attempt | undefined, origin: string) {
    const submission = attempt && await get<{ source: string }>(`/api/submissions/${attempt.id}`);
    const language = getLanguage(attempt?.language).name;
    return submission && { source: submission.source, language, origin } satisfies FoundProgram;
  }
  /** Each language has a draft of its own. */
  async function fetchNewestDraft(slug: string) {
    let newest: (Draft & { readonly language: LanguageName }) | undefined;
    for (const language of languages) {
      const draft = await get<Draft>(`/api/exercises/${slug}/draft?language=${language}`);
      if (draft?.source && (newest === undefined || draft.updatedAt! > newest.updatedAt!)) {
        newest = { ...draft, language };
      }
    }
    return newest;
  }
  return {
    async fetchLatest(slug) {
      const [attempt] = await listAttempts(slug);
      const draft = await fetchNewestDraft(slug);
      const origin = `yours, from the site's editor for ${slug}`;
      return draft !== undefined && (attempt === undefined || draft.updatedAt! > attempt.createdAt)
        ? { source: draft.source, language: draft.language, origin }
        : await fetchSubmission(attempt, `yours, from your last submission of ${slug}`);
    },
    async fetchPassed(slugs) {
      const [latest] = (await Promise.all(slugs.map(listAttempts))).flat()
        .filter(({ verdict }) => verdict?.verdict === "passed")
        .sort((one, other) => other.createdAt.localeCompare(one.createdAt));
      return latest &&
        await fetchSubmission(latest, `yours, from your last pass of ${latest.slug}`);
    },
  };
}

/** Fetches the learner's work on an exercise, and on the part before it. */
export function createEarlierPartSite(server: string, slug: string): EarlierPartSite {
  const fetchPart = (site: SiteLogin, advice: string) =>
    fetchJson<EarlierPart>(site, `/api/exercises/${slug}/earlier-part`, advice);
  return {
    async fetchIfSignedIn() {
      const token = await findToken(server);
      if (token === undefined) return undefined;
      // The public checks work offline, and so does a program from the folder of the earlier part.
      return await fetchPart({ server, token }, "looking on this computer instead").catch((
        error: Error,
      ) => void console.log(error.message));
    },
    async fetchBegun(languages) {
      const token = await findToken(server);
      if (token === undefined) return undefined;
      const get = <Body>(path: string) =>
        fetchJson<Body>({ server, token }, path, "going on without them");
      return await readPrograms(get, languages).fetchLatest(slug)
        .catch((error: Error) => void console.log(error.message));
    },
    async signInAndFetch() {
      const { site } = await ensureSignedIn(server, "To fetch your program");
      return await fetchPart(site, "try again later");
    },
  };
}

/**
 * Returns undefined if the site has no such thing, such as an exercise that it leaves out.
 *
 * @throws SubmitError
 */
export async function fetchJson<Body>(
  { server, token }: SiteLogin,
  path: string,
  advice: string,
): Promise<Body | undefined> {
  try {
    const response = await fetch(server + path, {
      headers: { Accept: "application/json", Authorization: `Bearer ${token}` },
      // Never send the token to the target of a redirect.
      redirect: "error",
      signal: AbortSignal.timeout(REQUEST_MS_MAX),
    });
    const text = await response.text();
    if (response.status === 404) return undefined;
    if (!response.ok) throw new Error(`status ${response.status}`);
    return JSON.parse(text) as Body;
  } catch (error) {
    throw new SubmitError(
      SUBMIT_EXIT_CODES.unavailable,
      `Cannot fetch your programs from ${server} (${
        describeNetworkError(error as Error)
      }): ${advice}`,
    );
  }
}
