import type { Rules } from "../state.ts";
import { editColumn, excuse, gradeByHand, readResult } from "./cells.ts";
import { makeClaims } from "./claims.ts";
import { createColumn, deleteColumn, listColumns, showColumn, updateColumn } from "./columns.ts";
import {
  describePlatform,
  grantToken,
  register,
  REGISTRATION_PATH,
  returnFromDeepLinking,
} from "./connection.ts";
import { listMembers } from "./members.ts";
import { acceptScore, listResults } from "./scores.ts";
import { formatColumnUrl, SERVICES, TYPE_ID } from "./urls.ts";

const PATHS = {
  configuration: "/mod/lti/openid-configuration.php",
  authorization: "/mod/lti/auth.php",
  token: "/mod/lti/token.php",
  keys: "/mod/lti/certs.php",
};

const service = (path: string) => new RegExp(`^${SERVICES}${path.replaceAll("*", "(\\w+)")}$`);

export const MOODLE: Rules = {
  clientId: "4Wu4jg6iKvYAXcS",
  deploymentId: TYPE_ID,
  paths: PATHS,
  servicesPath: SERVICES,
  roles: ["teacher", "assistant", "student"],
  // Source: lib/gradelib.php. By default, enrolling does not recover them.
  deletesGradesOnUnenrollment: true,
  editors: ["teacher"],
  routes: [
    { methods: ["GET"], path: PATHS.configuration, answer: describePlatform },
    { methods: ["POST"], path: REGISTRATION_PATH, answer: register },
    { methods: ["POST"], path: PATHS.token, answer: grantToken },
    { methods: ["POST"], path: "/mod/lti/contentitem_return.php", answer: returnFromDeepLinking },
    {
      methods: ["GET"],
      path: service(`/CourseSection/*/bindings/${TYPE_ID}/memberships`),
      answer: listMembers,
    },
    { methods: ["GET"], path: service("/*/lineitems"), answer: listColumns },
    { methods: ["POST"], path: service("/*/lineitems"), answer: createColumn },
    { methods: ["GET"], path: service("/*/lineitems/*/lineitem"), answer: showColumn },
    { methods: ["PUT"], path: service("/*/lineitems/*/lineitem"), answer: updateColumn },
    { methods: ["DELETE"], path: service("/*/lineitems/*/lineitem"), answer: deleteColumn },
    { methods: ["POST"], path: service("/*/lineitems/*/lineitem/scores"), answer: acceptScore },
    { methods: ["GET"], path: service("/*/lineitems/*/lineitem/results"), answer: listResults },
  ],
  loginFields: {},
  formatPersonId: (number) => number,
  formatContextId: ({ id }) => id,
  formatColumnUrl,
  makeClaims,
  // The column takes the activity's name, whatever the line item's label is.
  planLink: ({ url, title, custom, lineItem }) => ({
    link: { url, title, custom, isPublished: true },
    column: lineItem && {
      label: title,
      maximum: lineItem.scoreMaximum,
      resourceId: lineItem.resourceId,
      tag: lineItem.tag,
    },
  }),
  planDuplicate: ({ link, column }) => ({
    link: { ...link, title: `${link.title} (copy)` },
    column: column && { ...column, label: `${column.label} (copy)` },
  }),
  isInGradebook: () => true,
  readGrade: (_course, _column, { points, comment, isOverridden = false }) => ({
    points,
    comment,
    isOverridden,
  }),
  gradeByHand,
  excuse,
  editColumn,
  readResult,
};
