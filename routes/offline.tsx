import { ButtonLink } from "@/components/Button.tsx";
import { PageHead } from "@/components/Page.tsx";
import { define } from "@/server/site/define.ts";

/** Page that the browser shows without a network, if the requested page is not in its cache. */
export default define.page(() => (
  <div class="mx-auto grid max-w-3xl gap-8 px-4 py-20 sm:px-8 sm:py-28">
    <PageHead title="Not available offline" isUnlisted />
    <div>
      <p translate class="font-mono text-sm text-accent">Offline</p>
      <h1 class="mt-2 text-4xl font-semibold tracking-tight">This page is not available offline</h1>
      <p class="mt-4 max-w-[55ch] font-serif text-xl leading-relaxed">
        The server cannot be reached, and this browser has no copy of the page.
      </p>
      <p class="mt-4 max-w-[55ch] font-serif text-xl leading-relaxed">
        Submissions, progress, accounts, private exercises and the instructors' pages always need
        the server.
      </p>
    </div>
    <div class="flex flex-wrap gap-3">
      <ButtonLink href="">Try again</ButtonLink>
    </div>
  </div>
));
