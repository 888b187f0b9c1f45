/** Links that an instructor adds to a course (LTI Deep Linking 2.0). */
import { HttpError } from "fresh";
import { columnTitleOf } from "@/server/exercises/gradebook_columns.ts";
import { listCohortExercises } from "@/server/classes/cohorts.ts";
import type { TicketFields } from "@/server/http/tickets.ts";
import { SCORE_MAX } from "../classes/grades/score_max.ts";
import { findCourse } from "./courses.ts";
import type { LtiLaunch } from "./launches.ts";
import { type LtiContext, ltiToolUrlsOf, platformsOf } from "./platform_context.ts";

/** A link that can be added to a course. */
export interface CourseLink {
  readonly title: string;
  readonly note: string;
  readonly url: string;
  /** Slug of the exercise; undefined for the list of exercises, which has no grade. */
  readonly slug?: string;
}

/** A platform's request for links. A ticket carries it while the instructor chooses. */
export interface LinkRequest {
  readonly ticket: string;
  readonly course: string | undefined;
  readonly acceptsMultiple: boolean;
  readonly links: readonly CourseLink[];
  readonly fields: TicketFields;
}

const TICKET_PURPOSE = "platform-links";
const TICKET_LIFETIME_SECONDS = 3600;
/** Canvas refuses older answers, so the answer is signed only after the instructor has chosen. */
const ANSWER_LIFETIME_SECONDS = 300;

const LTI_CLAIM_PREFIX = "https://purl.imsglobal.org/spec/lti/claim/";
const DEEP_LINKING_CLAIM_PREFIX = "https://purl.imsglobal.org/spec/lti-dl/claim/";

/**
 * Accepts the request of a launch that asks for links.
 *
 * @throws PlatformError if the answer would go to a host that the settings do not name.
 */
export async function openLinkRequest(ctx: LtiContext, launch: LtiLaunch): Promise<LinkRequest> {
  const { db, tickets } = ctx.state.services;
  const { platform, deploymentId, course } = launch;
  const { returnUrl, acceptsMultipleLinks, data } = launch.deepLinking!;
  const key = { platform_id: platform.id, deployment_id: deploymentId };
  const knownCourse = course && await findCourse(db, { ...key, context_id: course.id });
  const fields = {
    issuer: platform.issuer,
    client: platform.client_id,
    deployment: deploymentId,
    returnUrl: platformsOf(ctx).client.check(returnUrl).href,
    ...data !== undefined && { data },
    ...acceptsMultipleLinks && { multiple: "yes" },
    ...course && { course: course.title },
    ...knownCourse && { cohort: knownCourse.cohort_id },
  };
  const ticket = await tickets.issueText(TICKET_PURPOSE, fields, TICKET_LIFETIME_SECONDS);
  return await readLinkRequest(ctx, ticket);
}

/**
 * Returns the request of a ticket. It offers the exercises of the course's cohort.
 *
 * @throws HttpError 400 if the ticket has expired.
 */
export async function readLinkRequest(ctx: LtiContext, ticket: string): Promise<LinkRequest> {
  const { db, tickets, grading } = ctx.state.services;
  const fields = await tickets.readText(ticket, TICKET_PURPOSE);
  if (fields === undefined) throw new HttpError(400, EXPIRED_MESSAGE);
  const used = "cohort" in fields ? await listCohortExercises(db, fields.cohort) : undefined;
  const url = `${ltiToolUrlsOf(ctx).origin}/exercises`;
  const exercises = (await grading.exercises())
    .filter(({ slug, isPrivate }) => used?.some((each) => each.slug === slug) ?? !isPrivate)
    .map(({ slug, title, summary }) => ({ slug, title, note: summary, url: `${url}/${slug}` }));
  const list = { title: "Truthlab", note: "The list of exercises, without a grade.", url };
  const acceptsMultiple = "multiple" in fields;
  return { ticket, fields, course: fields.course, acceptsMultiple, links: [...exercises, list] };
}

const EXPIRED_MESSAGE = "This page has expired. Close it, and add the link in your course again.";

/** Signs the answer, which the browser posts to the platform (section 2.2). */
export async function signCourseLinks(
  ctx: LtiContext,
  { fields }: LinkRequest,
  links: readonly CourseLink[],
): Promise<string> {
  return await platformsOf(ctx).key.sign({
    iss: fields.client,
    // Blackboard requires it.
    sub: fields.client,
    aud: fields.issuer,
    nonce: crypto.randomUUID(),
    [`${LTI_CLAIM_PREFIX}message_type`]: "LtiDeepLinkingResponse",
    [`${LTI_CLAIM_PREFIX}version`]: "1.3.0",
    [`${LTI_CLAIM_PREFIX}deployment_id`]: fields.deployment,
    [`${DEEP_LINKING_CLAIM_PREFIX}data`]: fields.data,
    [`${DEEP_LINKING_CLAIM_PREFIX}content_items`]: links.map(({ title, url, slug }) => ({
      type: "ltiResourceLink",
      // Platforms name the column after the link.
      title: slug === undefined ? title : columnTitleOf({ slug, title }),
      url,
      ...slug !== undefined && {
        lineItem: {
          label: columnTitleOf({ slug, title }),
          scoreMaximum: SCORE_MAX,
          resourceId: slug,
        },
      },
    })),
  }, ANSWER_LIFETIME_SECONDS);
}
