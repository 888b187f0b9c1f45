/**
 * The checks that Canvas's services share. Source: lti_services.rb and gradebook_services.rb in
 * app/controllers/lti/ims/concerns.
 */
import { findTokenProblem } from "../access_tokens.ts";
import { type Call, Refusal } from "../http.ts";
import type { Column, CourseState, PlatformState } from "../state.ts";

const ERROR_TYPES = { 400: "bad_request", 401: "unauthorized", 422: "unprocessable_entity" };
const TOKEN_ERRORS = {
  missing: "Missing access token",
  expired: "Access token expired",
  "out of scope": "Insufficient permissions",
};
const PAGE_SIZE_MAX = 50;

export function refuse(status: keyof typeof ERROR_TYPES, message: string): Refusal {
  return new Refusal(Response.json({ errors: { type: ERROR_TYPES[status], message } }, { status }));
}

/** Returns a refusal that a correct tool never gets. */
export function refuseMistake(status: keyof typeof ERROR_TYPES, message: string): Refusal {
  return new Refusal(refuse(status, message).response, message);
}

export function refuseMissing(): Refusal {
  const errors = [{ message: "The specified resource does not exist." }];
  return new Refusal(Response.json({ errors }, { status: 404 }));
}

/** Returns the course in the URL, if the token has one of the scopes. */
export function openCourse(
  state: PlatformState,
  call: Call,
  scopes: readonly string[],
): CourseState {
  const problem = findTokenProblem(state, call, scopes);
  if (problem) throw (problem === "expired" ? refuse : refuseMistake)(401, TOKEN_ERRORS[problem]);
  const course = state.courses.get(call.ids[0]);
  if (!course) throw refuseMissing();
  return course;
}

/**
 * Returns the course in the URL for a grade service, which refuses concluded ones. A Canvas without
 * the flag ags_improved_course_concluded_response_codes answers 404 instead.
 */
export function openGradebook(
  state: PlatformState,
  call: Call,
  scopes: readonly string[],
): CourseState {
  const course = openCourse(state, call, scopes);
  if (!course.isConcluded) return course;
  const message =
    "This course has concluded. AGS requests will no longer be accepted for this course.";
  throw refuse(422, message);
}

export function findColumn(course: CourseState, call: Call): Column {
  const column = course.columns.get(call.ids[1]);
  if (!column) throw refuseMissing();
  return column;
}

/** Returns a page of a list. Canvas always pages, and names the next page second in its header. */
export function takePage<T>(
  items: readonly T[],
  { url }: Call,
  defaultSize = 10,
): { page: T[]; link: string } {
  const read = (name: string) => Number(url.searchParams.get(name));
  const size = Math.min(read("limit") || read("per_page") || defaultSize, PAGE_SIZE_MAX);
  const current = read("page") || 1;
  const last = Math.max(Math.ceil(items.length / size), 1);
  const numbers = { current, next: current + 1, prev: current - 1, first: 1, last };
  const links = Object.entries(numbers)
    .filter(([, number]) => number >= 1 && number <= last)
    .map(([relation, number]) => {
      const target = new URL(url);
      target.searchParams.set("page", String(number));
      target.searchParams.set("per_page", String(size));
      return `<${target}>; rel="${relation}"`;
    });
  return { page: items.slice((current - 1) * size, current * size), link: links.join(",") };
}
