import { type Context, HttpError, page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { StaffNav } from "@/server/classes/StaffNav.tsx";
import {
  addPlatform,
  findPlatform,
  listPlatforms,
  removePlatform,
} from "@/server/lti/platforms.ts";
import { actorIdOf, createFieldReader } from "@/server/classes/load_cohort.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import {
  type PlatformDraft,
  PlatformForm,
  readPlatformForm,
  toReplacedPlatform,
  toSeenPlatforms,
} from "@/server/lti/PlatformForm.tsx";
import { PlatformList, RegistrationLink } from "@/server/lti/PlatformList.tsx";
import { ltiToolUrlsOf, platformsOf } from "@/server/lti/platform_context.ts";
import { makeRegistrationLink, OTHER_KEYS_MESSAGE } from "@/server/lti/registration_link.ts";
import { type FormValues, readSeenValues } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadPlatformsPage(ctx));
  },

  /** Makes a registration link, or adds or removes a platform. */
  async POST(ctx) {
    const { client } = platformsOf(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const form = { readField, pageUrl: "/teach/platforms" };
    switch (readField("action")) {
      case "make link": {
        const link = await makeRegistrationLink(ctx);
        const headers = { "Cache-Control": "no-store" };
        return page(await loadPlatformsPage(ctx, { link }), { headers });
      }
      case "add": {
        const formResult = readPlatformForm(readField, client);
        if ("draft" in formResult) {
          const shown = { ...formResult, seen: readSeenValues(readField) };
          return page(await loadPlatformsPage(ctx, shown), { status: 422 });
        }
        const { platform } = formResult;
        const isAdded = await saveForm(db, {
          ...form,
          list: async (db) =>
            toReplacedPlatform(
              await findPlatform(db, platform.issuer, platform.client_id),
              platform,
            ),
          save: (db) => addPlatform(db, platform, actorIdOf(ctx)),
        });
        if (isAdded === false) throw new HttpError(409, OTHER_KEYS_MESSAGE);
        break;
      }
      case "remove":
        await saveForm(db, {
          ...form,
          list: async (db) =>
            toReplacedPlatform(
              (await listPlatforms(db)).find(({ id }) => id === readField("id")),
              undefined,
            ),
          save: (db) => removePlatform(db, readField("id"), actorIdOf(ctx)),
        });
        break;
      default:
        throw new HttpError(400, "The form is incomplete: reload the page and try again.");
    }
    return ctx.redirect(form.pageUrl, 303);
  },
});

async function loadPlatformsPage(
  ctx: Context<State>,
  shown: { readonly link?: string; readonly draft?: PlatformDraft; readonly seen?: FormValues } =
    {},
) {
  const { db, platforms } = ctx.state.services;
  return {
    isOn: platforms !== undefined,
    platforms: await listPlatforms(db),
    urls: ltiToolUrlsOf(ctx),
    ...shown,
  };
}

export default define.page<typeof handler>(({ data, state }) => {
  const { isOn, platforms, urls, link, draft } = data;
  return (
    <Page title="Learning platforms" padding="medium">
      <StaffNav currentPath="/teach/platforms" user={state.learner!} />
      <h1 class="mt-8 text-4xl font-semibold tracking-[-0.03em]">Learning platforms</h1>
      <p class="mt-4 max-w-[64ch] font-serif text-lg leading-relaxed text-muted">
        Courses on Canvas, Moodle, Blackboard or Brightspace can open Truthlab. Students need no new
        account, and join the class of their course.
      </p>
      {isOn
        ? (
          <div class="max-w-3xl">
            <PlatformList platforms={platforms} />
            <RegistrationLink link={link} />
            <PlatformForm
              draft={draft}
              seen={data.seen ?? toSeenPlatforms(platforms)}
              urls={urls}
            />
          </div>
        )
        : (
          <p class="mt-8 max-w-[64ch]">
            To turn this on, set <code>LTI_HOSTS</code> to the host name of your platform, such as
            {" "}
            <code>moodle.example.org</code>, and restart the site.
          </p>
        )}
    </Page>
  );
});
