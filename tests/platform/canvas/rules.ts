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
import { readGrade } from "./read_grade.ts";
import { acceptScore, listResults } from "./scores.ts";
import { formatColumnUrl, formatContextId, formatPersonId } from "./urls.ts";

const PATHS = {
  configuration: "/api/lti/security/openid-configuration",
  authorization: "/api/lti/authorize_redirect",
  token: "/login/oauth2/token",
  keys: "/api/lti/security/jwks",
};

const SERVICES = "/api/lti/courses";
const service = (path: string) => new RegExp(`^${SERVICES}/(\\d+)${path.replace("*", "(\\d+)")}$`);

export const CANVAS: Rules = {
  clientId: "10000000000042",
  deploymentId: "7:8865aa05b4b79b64a91a86042e43af5ea8ae79eb",
  paths: PATHS,
  servicesPath: SERVICES,
  roles: ["teacher", "assistant", "student", "designer", "observer", "test student"],
  // A result belongs to a line item and a user, not to an enrollment. Source: result.rb.
  deletesGradesOnUnenrollment: false,
  editors: ["teacher", "assistant", "designer"],
  routes: [
    { methods: ["GET"], path: PATHS.configuration, answer: describePlatform },
    { methods: ["POST"], path: REGISTRATION_PATH, answer: register },
    { methods: ["POST"], path: PATHS.token, answer: grantToken },
    {
      methods: ["POST"],
      path: /^\/courses\/(\d+)\/deep_linking_response$/,
      answer: returnFromDeepLinking,
    },
    { methods: ["GET"], path: service("/names_and_roles"), answer: listMembers },
    { methods: ["GET"], path: service("/line_items"), answer: listColumns },
    { methods: ["POST"], path: service("/line_items"), answer: createColumn },
    { methods: ["GET"], path: service("/line_items/*"), answer: showColumn },
    { methods: ["PUT"], path: service("/line_items/*"), answer: updateColumn },
    { methods: ["DELETE"], path: service("/line_items/*"), answer: deleteColumn },
    { methods: ["POST"], path: service("/line_items/*/scores"), answer: acceptScore },
    { methods: ["GET"], path: service("/line_items/*/results"), answer: listResults },
  ],
  loginFields: { canvas_environment: "prod", lti_storage_target: "post_message_forwarding" },
  formatPersonId,
  formatContextId,
  formatColumnUrl,
  makeClaims,
  // The line item's label replaces the title. Source: deep_linking_modules.rb.
  planLink: ({ url, title, custom, lineItem, submission }) => ({
    link: { url, title: lineItem?.label ?? title, custom, isPublished: false },
    column: lineItem && {
      label: lineItem.label ?? title,
      maximum: lineItem.scoreMaximum,
      resourceId: lineItem.resourceId,
      tag: lineItem.tag,
      dueAt: Date.parse(submission?.endDateTime ?? "") || undefined,
    },
  }),
  // Canvas cannot duplicate a tool's assignment, so the teacher adds the link a second time.
  planDuplicate: ({ link, column }) => ({
    link: { ...link, isPublished: false },
    column,
  }),
  // Only an assignment's first line item sets its grade. Source: scores_controller.rb.
  isInGradebook: ({ owner, link }) => owner === "link" || !link,
  readGrade,
  gradeByHand,
  excuse,
  editColumn,
  readResult,
};
