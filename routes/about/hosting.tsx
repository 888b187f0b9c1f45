import { Page } from "@/components/Page.tsx";
import { define } from "@/server/site/define.ts";

export default define.page(() => (
  <Page
    title="Host Truthlab"
    about="One command runs the course and its grader on a machine of your own."
    width="max-w-3xl"
    padding="large"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em]">Host Truthlab</h1>
    <div class="prose mt-6">
      <p>
        You need Linux, two cores, 2 GB of memory, and Node 26 or later. In a copy of Truthlab's
        source, run:
      </p>
      <pre class="whitespace-pre-wrap rounded-lg bg-sunken px-4 py-3 text-sm"><code>npx --yes deno@2.9.11 --quiet task start</code></pre>
      <p>
        This serves the course and its grader, and prints a link to the instructor's pages. Once it
        runs, the site needs no internet access and no database server.
      </p>
      <p>
        Before you open it to others, read <code>docs/hosting.md</code>{" "}
        in the source. It covers the sandbox, and links to HTTPS, backups and upgrades.
      </p>
    </div>
  </Page>
));
