/**
 * Moodle's line items. Source: lineitems.php, lineitem.php and gradebookservices.php in
 * mod/lti/service/gradebookservices.
 */
import { changeByTool, deleteByTool } from "../entries.ts";
import { type Call, readContentType, readJson, sendJson, type Unchecked } from "../http.ts";
import { MEDIA_TYPES, SCOPES } from "../lti_names.ts";
import { type Column, type CourseState, insertColumn, type PlatformState } from "../state.ts";
import { rescale } from "./cells.ts";
import {
  findColumn,
  formatGradeLink,
  isNumeric,
  openCourse,
  readAccept,
  refuse,
  requireType,
  takePage,
} from "./services.ts";
import { formatColumnUrl } from "./urls.ts";

export function listColumns(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.columns, SCOPES.readColumns]);
  requireType(call, readAccept(call), MEDIA_TYPES.columns);
  const fits = (name: string, value?: string) =>
    [null, value].includes(call.url.searchParams.get(name));
  const columns = [...course.columns.values()].filter(({ resourceId, tag, link }) =>
    fits("resource_id", resourceId) && fits("tag", tag) && fits("resource_link_id", link?.id)
  );
  const { page, next } = takePage(columns, call);
  const body = page.map((column) => describeColumn(state, course, column));
  return sendJson(body, MEDIA_TYPES.columns, { link: formatGradeLink(next) });
}

/** Adds a manual grade item, even if another one has the same resource ID. */
export function createColumn(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.columns]);
  const body = readColumn(call);
  const link = course.links.get(body.resourceLinkId);
  if (body.resourceLinkId && !link) throw refuse(call, 403, "Forbidden");
  const column = insertColumn(state, course, { ...readSettings(body), owner: "tool", link });
  const id = formatColumnUrl(state, course, column);
  return sendJson({ ...body, id }, MEDIA_TYPES.column, { status: 201 });
}

export function showColumn(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.columns, SCOPES.readColumns]);
  return sendJson(describeColumn(state, course, findColumn(course, call)), MEDIA_TYPES.column);
}

/** Replaces all settings, so a missing resource ID is erased. Grades keep their percentage. */
export function updateColumn(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.columns]);
  const column = findColumn(course, call);
  const body = readColumn(call);
  const factor = body.scoreMaximum / column.maximum;
  Object.assign(column, readSettings(body));
  for (const personId of factor === 1 ? [] : column.cells.keys()) {
    const place = { course, column, personId };
    changeByTool(state, place, (cell) => rescale(column, cell, factor, state.now()));
  }
  return sendJson({ ...body, id: formatColumnUrl(state, course, column) }, MEDIA_TYPES.column);
}

/** Deletes any column of the tool with its grades, even a link's or a locked one. */
export function deleteColumn(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.columns]);
  deleteByTool(state, course, findColumn(course, call));
  return new Response(null, { status: 204 });
}

function readColumn(call: Call): Unchecked {
  requireType(call, readContentType(call), MEDIA_TYPES.column);
  const body = readJson(call);
  if (typeof body.label === "string" && isNumeric(body.scoreMaximum)) return body;
  throw refuse(call, 400, "No label or Score Maximum", "label or scoreMaximum is missing");
}

function readSettings({ label, scoreMaximum, resourceId, tag }: Unchecked) {
  return { label, maximum: Number(scoreMaximum), resourceId, tag };
}

function describeColumn(state: PlatformState, course: CourseState, column: Column) {
  return {
    id: formatColumnUrl(state, course, column),
    label: column.label,
    scoreMaximum: column.maximum,
    resourceId: column.resourceId ?? "",
    tag: column.tag ?? "",
    resourceLinkId: column.link?.id,
    ltiLinkId: column.link?.id,
  };
}
