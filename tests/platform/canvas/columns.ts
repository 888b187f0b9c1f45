/** Canvas's line items. Source: line_items_controller.rb and app/models/lti/line_item.rb. */
import { deleteByTool } from "../entries.ts";
import { type Call, readJson, Refusal, sendJson } from "../http.ts";
import { MEDIA_TYPES, SCOPES } from "../lti_names.ts";
import { type Column, type CourseState, insertColumn, type PlatformState } from "../state.ts";
import { findColumn, openGradebook, refuseMissing, refuseMistake, takePage } from "./services.ts";
import { formatColumnUrl, formatLinkId } from "./urls.ts";

/** Lists the columns of unpublished assignments too. */
export function listColumns(state: PlatformState, call: Call): Response {
  const course = openGradebook(state, call, [SCOPES.columns, SCOPES.readColumns]);
  const fits = (name: string, value?: string) =>
    [null, value].includes(call.url.searchParams.get(name));
  const columns = [...course.columns.values()].filter(({ resourceId, tag, link }) =>
    fits("resource_id", resourceId) && fits("tag", tag) &&
    fits("resource_link_id", link && formatLinkId(link))
  );
  const { page, link } = takePage(columns, call);
  const body = page.map((column) => describeColumn(state, course, column, call));
  return sendJson(body, MEDIA_TYPES.columns, { link });
}

/** Adds a published assignment, or with a link's ID a further line item that teachers never see. */
export function createColumn(state: PlatformState, call: Call): Response {
  const course = openGradebook(state, call, [SCOPES.columns]);
  const { label, scoreMaximum, resourceId, tag, resourceLinkId, endDateTime } = readJson(call);
  const link = [...course.links.values()].find((each) => formatLinkId(each) === resourceLinkId);
  if (resourceLinkId && !link) throw refuseMissing();
  if (!label || typeof scoreMaximum !== "number") {
    throw refuseMistake(400, "label or scoreMaximum is missing");
  }
  const dueAt = Date.parse(endDateTime) || undefined;
  const fields = { label, maximum: scoreMaximum, resourceId, tag, link, dueAt };
  const column = insertColumn(state, course, { ...fields, owner: "tool" });
  return sendJson(describeColumn(state, course, column, call), MEDIA_TYPES.column, { status: 201 });
}

export function showColumn(state: PlatformState, call: Call): Response {
  const course = openGradebook(state, call, [SCOPES.columns, SCOPES.readColumns]);
  const column = findColumn(course, call);
  return sendJson(describeColumn(state, course, column, call), MEDIA_TYPES.column);
}

/** Changes only the given settings. Grades keep their points. */
export function updateColumn(state: PlatformState, call: Call): Response {
  const course = openGradebook(state, call, [SCOPES.columns]);
  const column = findColumn(course, call);
  const body = readJson(call);
  column.label = body.label ?? column.label;
  column.maximum = body.scoreMaximum ?? column.maximum;
  column.resourceId = body.resourceId ?? column.resourceId;
  column.tag = body.tag ?? column.tag;
  column.dueAt = Date.parse(body.endDateTime) || column.dueAt;
  return sendJson(describeColumn(state, course, column, call), MEDIA_TYPES.column);
}

/** Deletes only columns that the tool created through this service. */
export function deleteColumn(state: PlatformState, call: Call): Response {
  const course = openGradebook(state, call, [SCOPES.columns]);
  const column = findColumn(course, call);
  if (column.owner === "link") throw new Refusal(new Response(null, { status: 401 }));
  deleteByTool(state, course, column);
  return new Response(null, { status: 204 });
}

function describeColumn(state: PlatformState, course: CourseState, column: Column, { url }: Call) {
  const includes = ["include", "include[]"].flatMap((name) => url.searchParams.getAll(name));
  return {
    id: formatColumnUrl(state, course, column),
    scoreMaximum: column.maximum,
    label: column.label,
    resourceId: column.resourceId,
    tag: column.tag,
    resourceLinkId: column.link && formatLinkId(column.link),
    endDateTime: column.dueAt && new Date(column.dueAt).toISOString(),
    "https://canvas.instructure.com/lti/launch_url": includes.includes("launch_url")
      ? column.link?.url
      : undefined,
  };
}
