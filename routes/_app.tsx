import { asset } from "fresh/runtime";
import type { FunctionComponent } from "preact";
import { SiteHeader } from "@/components/SiteHeader.tsx";
import { ThemeSwitch } from "@/components/ThemeSwitch.tsx";
import { countUnreadNotifications } from "@/server/notifications/notifications.ts";
import type { Operator } from "@/server/site/operator_settings.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { isPlatformPage } from "@/server/site/platform_pages.ts";
import { listPreloadedFontUrls } from "@/server/chapter/fonts.ts";
import { VERSION } from "@/server/version.ts";
import FormKeys from "@/islands/FormKeys.tsx";
import LocalTimes from "@/islands/LocalTimes.tsx";
import Notices from "@/islands/Notices.tsx";
import { DETECT_PROGRESS_SCRIPT } from "@/islands/path/browser_marks.ts";
import Search from "@/islands/Search.tsx";
import { APPLY_LANGUAGE_SCRIPT } from "@/islands/use_language.ts";

export default define.page(async ({ Component, state, url }) => {
  const unreadCount = await countUnread(state);
  return (
    <html lang="en" data-theme={state.theme} data-owner={state.pageOwnerId}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>Truthlab</title>
        <link rel="icon" href={asset("/favicon.svg")} type="image/svg+xml" />
        {listPreloadedFontUrls().map((url) => (
          <link
            key={url}
            rel="preload"
            href={url}
            as="font"
            type="font/woff2"
            crossorigin="anonymous"
          />
        ))}
        <script dangerouslySetInnerHTML={{ __html: APPLY_LANGUAGE_SCRIPT }} />
        <script dangerouslySetInnerHTML={{ __html: DETECT_PROGRESS_SCRIPT }} />
        <link rel="stylesheet" href={asset("/styles.css")} />
        <script src={asset("/theme.js")} type="module" />
      </head>
      {isPlatformPage(url)
        // Learning platforms show these pages in a frame, where links to other pages would not work.
        ? (
          <body>
            <main>
              <Component />
            </main>
          </body>
        )
        : (
          <SiteBody
            Component={Component}
            state={state}
            unreadCount={unreadCount}
            path={url.pathname}
          />
        )}
    </html>
  );
});

function SiteBody({ Component, state, path, unreadCount }: {
  Component: FunctionComponent;
  state: State;
  path: string;
  unreadCount: number;
}) {
  const accountName = state.learner?.hasAccount ? state.learner.name : undefined;
  return (
    <body class="flex flex-col">
      <a
        href="#main"
        class="sr-only focus:not-sr-only focus:fixed focus:left-4 focus:top-3 focus:z-30 focus:rounded-md focus:bg-accent focus:px-4 focus:py-2 focus:text-accent-ink"
      >
        Skip to content
      </a>
      <SiteHeader
        accountName={accountName}
        isStaff={state.isStaff}
        path={path}
        searchBox={<Search />}
        unreadCount={unreadCount}
      />
      <main id="main" tabindex={-1} class="flex-1 outline-none">
        <Component />
      </main>
      {/* In the student view, the notice below says who the visitor is. */}
      <SiteFooter
        learner={state.studentView ? undefined : state.learner}
        operator={state.services.operator}
        path={path}
      />
      <div class="sticky bottom-0 z-10">
        {state.studentView && <StudentViewNotice cohortName={state.studentView.cohortName} />}
        <Notices account={accountName} />
      </div>
      <LocalTimes />
      <FormKeys />
    </body>
  );
}

/**
 * Counts the learner's unread notifications. Returns 0 if the database fails, since error pages
 * have the same header.
 */
async function countUnread({ learner, services }: State): Promise<number> {
  if (learner === undefined) return 0;
  return await countUnreadNotifications(services.db, learner.id).catch(() => 0);
}

interface SiteFooterProps {
  /** The learner under whose name the visitor's work is stored. */
  readonly learner?: { readonly name: string; readonly hasAccount: boolean };
  readonly operator: Operator;
  readonly path: string;
}

function SiteFooter({ learner, operator, path }: SiteFooterProps) {
  return (
    <footer class="mt-24 border-t border-line">
      <div class="mx-auto flex max-w-[84rem] flex-wrap items-baseline gap-x-8 gap-y-2 px-4 py-8 text-sm text-muted sm:px-8">
        <p>Truthlab {VERSION}, a course on how distributed systems agree on what is true.</p>
        {operator.name !== undefined && (
          <p class="min-w-0 break-words">
            Run by <bdi>{operator.name}</bdi>
          </p>
        )}
        {learner !== undefined && (
          <p class="min-w-0 break-words">
            {learner.hasAccount ? "Signed in as " : "This browser's work is saved as "}
            <bdi>{learner.name}</bdi>.
          </p>
        )}
        <nav aria-label="About" class="flex flex-wrap gap-x-6 gap-y-2 sm:ml-auto sm:gap-x-8">
          {operator.helpUrl !== undefined && (
            <a href={operator.helpUrl} class="touch underline underline-offset-4 hover:text-ink">
              Ask for help
            </a>
          )}
          <a href="/glossary" class="touch underline underline-offset-4 hover:text-ink">Glossary</a>
          <a href="/about/grader" class="touch underline underline-offset-4 hover:text-ink">
            How the grader is tested
          </a>
          <a href="/teach" class="touch underline underline-offset-4 hover:text-ink">
            For instructors
          </a>
          <a href="/about/hosting" class="touch underline underline-offset-4 hover:text-ink">
            For hosts
          </a>
          <a href="/about/accessibility" class="touch underline underline-offset-4 hover:text-ink">
            Accessibility
          </a>
          <a href="/licenses.txt" class="touch underline underline-offset-4 hover:text-ink">
            Licenses
          </a>
        </nav>
        <div class="sm:hidden">
          <ThemeSwitch path={path} />
        </div>
      </div>
    </footer>
  );
}

/** Reminds staff that they see the site as a student does, with a button to end that. */
function StudentViewNotice({ cohortName }: { cohortName: string }) {
  return (
    <form
      method="post"
      action="/student-view"
      class="at-the-foot border-t-2 border-accent bg-panel px-4 py-2 text-sm sm:px-8"
    >
      <span class="mx-auto flex max-w-[84rem] flex-wrap items-center gap-x-4">
        <span class="min-w-0 break-words">
          {"You are a test student of "}
          <bdi class="font-semibold">{cohortName}</bdi>
          , with no section or extensions. What you submit does not count.
        </span>
        <button
          type="submit"
          class="touch py-1 font-semibold text-accent underline underline-offset-4"
        >
          Back to teaching
        </button>
      </span>
    </form>
  );
}
