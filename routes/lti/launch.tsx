import { HttpError, page } from "fresh";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { admitLtiLaunch } from "@/server/lti/admit_lti_launch.ts";
import { isSameBrowser } from "@/server/lti/browser_cookie.ts";
import { ChooseLinkPage } from "@/server/lti/ChooseLinkPage.tsx";
import { type LinkRequest, openLinkRequest } from "@/server/lti/deep_linking.ts";
import {
  LAUNCH_TICKET_PURPOSE,
  OpenInWindowPage,
  type OpenPageProps,
} from "@/server/lti/OpenInWindowPage.tsx";
import { convertPlatformErrors, platformsOf } from "@/server/lti/platform_context.ts";

type PageData = { readonly open: OpenPageProps } | { readonly links: LinkRequest };

export const handler = define.handlers({
  GET() {
    throw new HttpError(400, NOT_FROM_COURSE_MESSAGE);
  },

  /**
   * Receives a person's identity from a learning platform, and opens the exercise or the cohort. If
   * an instructor is adding a link to the course, shows the exercises to choose from.
   */
  async POST(ctx) {
    const { launches } = platformsOf(ctx);
    const form = await readForm(ctx.req);
    const readField = (name: string) => decodeUtf8(form.get(name));
    const { launch, browserId } = await convertPlatformErrors(
      ctx,
      LAUNCH_FAILED_MESSAGE,
      () => launches.finishSignIn(readField("id_token"), readField("state")),
    );
    const { learner, path, exercise } = await admitLtiLaunch(ctx, launch);
    if (launch.deepLinking !== undefined) {
      if (!launch.mayAddLinks) {
        throw new HttpError(403, "Only the course's staff can add links to it.");
      }
      const links = await convertPlatformErrors(
        ctx,
        LAUNCH_FAILED_MESSAGE,
        () => openLinkRequest(ctx, launch),
      );
      return page<PageData>({ links });
    }
    const { tickets } = ctx.state.services;
    const admission = { learner: learner.id, to: path };
    // In a platform's frame, browsers block the cookie: the person must open a new window first.
    const isOutsideFrame = ctx.req.headers.get("sec-fetch-dest") === "document";
    if (isOutsideFrame && isSameBrowser(ctx, browserId)) {
      // A form from another site arrives without the cookie of work that was done without an
      // account. The GET that follows has it.
      const cookie = await tickets.issue(ctx.req, LAUNCH_TICKET_PURPOSE, admission);
      const headers = { Location: "/lti/open", "Set-Cookie": cookie };
      return new Response(null, { status: 303, headers });
    }
    const ticket = await tickets.issueText(LAUNCH_TICKET_PURPOSE, admission);
    const { name = "a new learner", course } = launch;
    return page<PageData>({ open: { ticket, name, course: course?.title, exercise } });
  },
});

const NOT_FROM_COURSE_MESSAGE =
  "This address is for learning platforms. Open Truthlab from your course.";
const LAUNCH_FAILED_MESSAGE =
  "Truthlab could not be opened from your course. Reload the page in the course. " +
  "If that does not help, tell your instructor.";

export default define.page<typeof handler>(({ data }) =>
  "links" in data ? <ChooseLinkPage request={data.links} /> : <OpenInWindowPage {...data.open} />
);
