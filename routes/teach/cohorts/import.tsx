import { page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { importCohortArchive } from "@/server/archives/import_cohort_archive.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { readForm } from "@/server/http/read_body.ts";

/**
 * Maximum size of an archive, which is kept in memory during the import. Enough for several hundred
 * learners.
 */
const ARCHIVE_BYTES_MAX = 256 * 1024 * 1024;

export const handler = define.handlers({
  GET: () => page({ error: "" }),

  async POST(ctx) {
    const file = (await readForm(ctx.req, ARCHIVE_BYTES_MAX)).get("archive");
    if (file === undefined || file.length === 0) {
      return page({ error: "Choose a file." }, { status: 422 });
    }
    try {
      const id = await importCohortArchive(ctx.state.services.db, new Blob([file]), actorIdOf(ctx));
      return ctx.redirect(`/teach/cohorts/${id}`, 303);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return page({ error: error.message }, { status: error.status });
    }
  },
});

export default define.page<typeof handler>(({ data: { error } }) => (
  <Page title="Import a cohort" width="max-w-3xl">
    <Breadcrumbs trail={[{ href: "/teach", label: "Cohorts" }]} />
    <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">Import a cohort</h1>
    <p class="mt-4 font-serif text-lg leading-relaxed text-muted">
      Choose an archive exported by a Truthlab site. It is imported as a new cohort. Its members
      have no accounts here: you can read their work, but they cannot sign in.
    </p>
    <form method="post" encType="multipart/form-data" class="mt-8">
      <label class="block text-sm font-semibold">
        Archive
        <input
          type="file"
          name="archive"
          accept=".gz"
          required
          aria-invalid={error === "" ? undefined : "true"}
          aria-describedby={error === "" ? undefined : "archive-error"}
          class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem] font-normal"
        />
      </label>
      {error !== "" && (
        <p id="archive-error" role="alert" class="mt-2 text-[0.9375rem] font-medium text-bad">
          {error}
        </p>
      )}
      <div class="mt-5">
        <Button>Import</Button>
      </div>
    </form>
  </Page>
));
