/**
 * A learning platform for tests that behaves like Moodle 5.0 or like Canvas. Its rules come from
 * their source code and from the recordings of a real Moodle, never from the site's code. It lives
 * in memory, and has no socket or timer.
 *
 * ```ts
 * const platform = createPlatform({ kind: "canvas", origin, fetch: answerAsSite, now: Date.now });
 * platform.connectTool({ url, loginUrl, redirectUris, keysUrl }); // or registrationUrl(link)
 * const course = platform.addCourse({ title: "Distributed Systems" });
 * const ada = platform.addPerson({ name: "Ada Birch", email: "ada@uni.example", number: "0041" });
 * course.enroll(ada, "student");
 * const link = course.addLink({ url, title, lineItem: { scoreMaximum: 100, resourceId } });
 * course.publish(link);
 *
 * const browser = createBrowser((request) =>
 *   request.url.startsWith(origin) ? platform.handle(request) : answerAsSite(request)
 * );
 * const page = await browser.visit(course.launchUrl(ada, link));
 * const points = course.readGradebook()[0].grades[ada.id]?.points;
 * ```
 *
 * - `Platform`, below, has the administrator's actions, outages and the log of requests.
 * - `Course`, in create_course.ts, has enrollments, links, launches and the gradebook.
 * - create_browser.ts plays a browser, and start_platform.ts serves a platform on a port.
 *
 * | a score for                    | Moodle             | Canvas                          |
 * | ------------------------------ | ------------------ | ------------------------------- |
 * | somebody who is not a student  | 400                | 422                             |
 * | a suspended student            | accepted           | 422                             |
 * | a deleted column               | 404                | 404                             |
 * | a locked column or grade       | 500                |                                 |
 * | an earlier timestamp           | 409                | 400                             |
 * | a timestamp in the same second | 409                | accepted                        |
 * | a hidden or unpublished link   | accepted           | 422                             |
 * | no attempts left               |                    | 422, unless not a new one       |
 * | a concluded course             |                    | 422                             |
 * | a submission in the future     | ignored            | 400                             |
 * | a grade that a teacher entered | kept in a link's   | replaced                        |
 * | an excused student             | stays excluded     | ends the excuse, if with points |
 *
 * Nobody has compared the Canvas mode with a running Canvas. Its OpenID configuration, its further
 * login fields, its roles in the institution and the wording of its token errors are
 * approximations.
 *
 * Not modeled: a second tool, groups and sections, Canvas's file uploads, its missing policy and
 * its extension that makes a link of a new column.
 */
import { CANVAS } from "./canvas/rules.ts";
import { type Course, createCourse, type NewCourse } from "./create_course.ts";
import { type Call, Refusal, type Route, sendPage, Unreachable } from "./http.ts";
import { listLaunchRoutes } from "./launches.ts";
import { SCOPES } from "./lti_names.ts";
import { MOODLE } from "./moodle/rules.ts";
import { REGISTRATION_TOKEN } from "./registration.ts";
import {
  type Overwrite,
  type Person,
  type PlatformKind,
  type PlatformState,
  type Privacy,
  requireKind,
  takeId,
  type Tool,
} from "./state.ts";

export type { Course, GradebookColumn } from "./create_course.ts";
export type { Grade, LaunchOptions, Link, Overwrite, Person, PlatformKind, Role } from "./state.ts";

export interface PlatformOptions {
  readonly kind: PlatformKind;
  /** The platform's address and issuer, such as `https://moodle.example`. */
  readonly origin: string;
  /** Sends a request to the tool. The platform only asks for the tool's keys. */
  readonly fetch: (request: Request) => Promise<Response>;
  /** Returns the time in milliseconds. */
  readonly now: () => number;
  /** RS256 keys. Default: a pair that is generated once per process. */
  readonly keys?: CryptoKeyPair;
}

/**
 * - unreachable: `handle()` rejects with a TypeError, as `fetch()` does.
 * - lost answers: the same, but after the platform has acted on the request.
 * - maintenance: 503 with a page.
 * - database: 500 with Moodle's page for a failed database connection.
 * - rate limit: 429 with `Retry-After: 60`.
 */
export type Outage = "unreachable" | "lost answers" | "maintenance" | "database" | "rate limit";

type ChooseOutage = (request: Omit<LoggedRequest, "status" | "outage">) => Outage | undefined;

export interface LoggedRequest {
  readonly time: number;
  readonly method: string;
  readonly url: string;
  readonly body: string;
  /** Missing if the platform was unreachable. */
  readonly status?: number;
  readonly outage?: Outage;
}

interface Server {
  /** All requests, oldest first. */
  readonly requests: readonly LoggedRequest[];
  /** Refusals that a correct tool never gets, such as for a malformed score. */
  readonly mistakes: readonly string[];
  handle(request: Request): Promise<Response>;
  /** Starts an outage, or ends it with undefined. */
  setOutage(outage: Outage | undefined): void;
  /** Lets a function fail single service and token requests while there is no outage. */
  failRequests(choose: ChooseOutage | undefined): void;
}

export interface Platform extends Server {
  readonly kind: PlatformKind;
  readonly issuer: string;
  readonly clientId: string;
  readonly deploymentId: string;
  /** URLs that an owner enters in the tool to connect the platform by hand. */
  readonly urls: Readonly<Record<"configuration" | "authorization" | "token" | "keys", string>>;
  /** People's entries that the tool replaced or destroyed, oldest first. */
  readonly overwrites: readonly Overwrite[];
  /** Returns the URL that the administrator's browser opens for a tool's registration link. */
  registrationUrl(link: string): string;
  /** Installs a tool by hand, with all scopes by default. */
  connectTool(tool: Omit<Tool, "name" | "scopes"> & Partial<Tool>): void;
  /** Changes the tool's privacy settings, which registration sets too. Default: both shared. */
  setPrivacy(privacy: Privacy): void;
  /** Creates an account. By default, the last word of the name is the family name. */
  addPerson(person: Pick<Person, "name"> & Partial<Person>): Person;
  addCourse(course: NewCourse): Course;
  /** Withholds or grants the scope for changing columns, and ends all tokens. Moodle only. */
  setGradeService(service: "sync only" | "full"): void;
  /** Grants or withholds the scope for reading results, and ends all tokens. */
  permitResults(isPermitted: boolean): void;
  /** Gives a person a new ID in results, while all else keeps the old one. Canvas only. */
  mergeUser(person: Pick<Person, "id">): void;
  /** Leaves out results without a score, as section 3.3.5 of AGS 2.0 allows. */
  omitEmptyResults(omits: boolean): void;
  /** Returns the URL of a page that shows another one in a frame, for real browsers. */
  frameUrl(url: string): string;
}

const RULES = { moodle: MOODLE, canvas: CANVAS };
const ROUTES = {
  moodle: [...MOODLE.routes, ...listLaunchRoutes(MOODLE)],
  canvas: [...CANVAS.routes, ...listLaunchRoutes(CANVAS)],
};

export function createPlatform(options: PlatformOptions): Platform {
  const { kind, origin } = options;
  const { clientId, deploymentId, paths } = RULES[kind];
  const state = createState(options);
  return {
    ...createServer(state),
    kind,
    issuer: origin,
    clientId,
    deploymentId,
    urls: {
      configuration: origin + paths.configuration,
      authorization: origin + paths.authorization,
      token: origin + paths.token,
      keys: origin + paths.keys,
    },
    overwrites: state.overwrites,
    registrationUrl(link) {
      const url = new URL(link);
      url.searchParams.set("openid_configuration", origin + paths.configuration);
      url.searchParams.set("registration_token", REGISTRATION_TOKEN);
      return url.href;
    },
    connectTool(tool) {
      state.tool = { name: "Truthlab", scopes: Object.values(SCOPES), ...tool };
      state.toolKeys = undefined;
    },
    setPrivacy(privacy) {
      state.privacy = privacy;
    },
    addPerson: (person) => createPerson(state, person),
    addCourse: (course) => createCourse(state, course),
    setGradeService(service) {
      requireKind(state, "moodle", "a setting for the grade service");
      setScope(state, SCOPES.columns, service === "full");
    },
    permitResults: (isPermitted) => setScope(state, SCOPES.results, isPermitted),
    // Source: results_serializer.rb, and user in gradebook_services.rb.
    mergeUser({ id }) {
      requireKind(state, "canvas", "merged users");
      state.mergedIds.set(id, state.rules.formatPersonId(takeId(state, "person")));
    },
    omitEmptyResults(omits) {
      state.omitsEmptyResults = omits;
    },
    frameUrl: (url) => `${origin}/frame?${new URLSearchParams({ src: url })}`,
  };
}

function setScope(state: PlatformState, scope: string, isGranted: boolean): void {
  const others = state.tool!.scopes.filter((each) => each !== scope);
  state.tool = { ...state.tool!, scopes: isGranted ? [...others, scope] : others };
  for (const token of state.tokens.values()) token.expiresAt = -Infinity;
}

function createServer(state: PlatformState): Server {
  const { origin, rules } = state;
  const requests: LoggedRequest[] = [];
  const mistakes: string[] = [];
  let currentOutage: Outage | undefined;
  let chooseOutage: ChooseOutage | undefined;
  return {
    requests,
    mistakes,
    async handle(request) {
      const { method, url, headers } = request;
      const time = state.now();
      let outage = currentOutage;
      const body = await request.text();
      const call = { method, url: new URL(url), headers, body, ids: [] };
      const { pathname } = call.url;
      if (pathname === rules.paths.token || pathname.startsWith(rules.servicesPath)) {
        outage ??= chooseOutage?.({ time, method, url, body });
      }
      const response = outage === undefined || outage === "lost answers"
        ? await answer(state, call, mistakes)
        : answerDuring(outage);
      requests.push({ time, method, url, body, status: response?.status, outage });
      if (!response || outage === "lost answers") throw new Unreachable(`Cannot reach ${origin}`);
      return response;
    },
    setOutage(outage) {
      currentOutage = outage;
    },
    failRequests(choose) {
      chooseOutage = choose;
    },
  };
}

function createState(options: PlatformOptions): PlatformState {
  return {
    ...options,
    rules: RULES[options.kind],
    courses: new Map(),
    launches: [],
    tokens: new Map(),
    usedAssertions: new Set(),
    lastIds: { person: 0, course: 0, link: 0, column: 0 },
    overwrites: [],
    mergedIds: new Map(),
    omitsEmptyResults: false,
    privacy: { sharesNames: true, sharesEmails: true },
  };
}

function createPerson(state: PlatformState, person: Parameters<Platform["addPerson"]>[0]): Person {
  const number = takeId(state, "person", person.id);
  const words = person.name.split(" ");
  return {
    givenName: words.slice(0, -1).join(" "),
    familyName: words.at(-1)!,
    username: `user${number}`,
    ...person,
    id: person.id ?? state.rules.formatPersonId(number),
  };
}

async function answer(state: PlatformState, call: Call, mistakes: string[]): Promise<Response> {
  try {
    for (const route of ROUTES[state.kind]) {
      const ids = matchRoute(route, call);
      if (ids) return await route.answer(state, { ...call, ids });
    }
    throw new Refusal(sendPage("<p>Not found</p>", 404), "there is no such route");
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    if (error.mistake) mistakes.push(`${call.method} ${call.url.pathname}: ${error.mistake}`);
    return error.response;
  }
}

function matchRoute({ methods, path }: Route, { method, url }: Call): string[] | undefined {
  if (!methods.includes(method)) return undefined;
  if (typeof path === "string") return path === url.pathname ? [] : undefined;
  return url.pathname.match(path)?.slice(1);
}

function answerDuring(outage: Outage): Response | undefined {
  if (outage === "unreachable") return undefined;
  if (outage === "maintenance") return sendPage("<p>This site is under maintenance.</p>", 503);
  if (outage === "database") return sendPage("<p>Error: Database connection failed</p>", 500);
  return new Response("Rate Limit Exceeded", { status: 429, headers: { "retry-after": "60" } });
}
