import { HttpError, page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { ARCHIVE_BYTES_MAX } from "@/server/archives/archive_file.ts";
import type { ImportStatus } from "@/server/archives/archive_imports.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { formatSizeLimit, streamUploadedFile } from "@/server/http/read_body.ts";

/** Maximum time that the upload's request waits for the import. Proxies end long requests. */
const WAIT_MS = 10_000;

/** Time after which the browser loads the progress again. */
const RELOAD_SECONDS = 2;

/** Data of the page. Without a status, it shows the empty form. */
interface ImportPage {
  readonly status?: ImportStatus;
}

export const handler = define.handlers({
  /** Shows the form, or the progress of the import of `file`. */
  async GET(ctx) {
    const fileHash = ctx.url.searchParams.get("file");
    if (fileHash === null) return page<ImportPage>({});
    const status = await ctx.state.services.archiveImports.status(fileHash, actorIdOf(ctx));
    if (status.state === "done" && !ctx.url.searchParams.has("again")) {
      return ctx.redirect(`/teach/cohorts/${status.cohortId}`, 303);
    }
    // The header reloads the page with and without JavaScript.
    const headers = new Headers(status.state === "running" ? { Refresh: `${RELOAD_SECONDS}` } : {});
    return page<ImportPage>({ status }, { headers });
  },

  /** Redirects to the new cohort, or to the progress if the import takes long. */
  async POST(ctx) {
    const { archiveImports } = ctx.state.services;
    const upload = streamUploadedFile(ctx.req, "archive", ARCHIVE_BYTES_MAX);
    try {
      const { fileHash, isRunningAlready, ended } = await archiveImports.start(
        upload,
        actorIdOf(ctx),
      );
      const isNew = await waitAtMost(WAIT_MS, ended);
      const status = await archiveImports.status(fileHash, actorIdOf(ctx));
      if (status.state === "failed") return showFailure(status.message, status.httpStatus);
      if (status.state === "done" && isNew) {
        return ctx.redirect(`/teach/cohorts/${status.cohortId}`, 303);
      }
      const again = isRunningAlready || isNew === false ? "&again" : "";
      return ctx.redirect(`/teach/cohorts/import?file=${fileHash}${again}`, 303);
    } catch (error) {
      if (!(error instanceof RequestError || error instanceof HttpError)) throw error;
      return showFailure(error.message, error.status);
    }
  },
});

function showFailure(message: string, httpStatus: number) {
  const status = { state: "failed", message, httpStatus } as const;
  return page<ImportPage>({ status }, { status: httpStatus });
}

/** Resolves with a promise's result, or with undefined if it takes too long. */
function waitAtMost<Result>(ms: number, promise: Promise<Result>): Promise<Result | undefined> {
  const timeout = Promise.withResolvers<undefined>();
  const timer = setTimeout(timeout.resolve, ms);
  return Promise.race([promise, timeout.promise]).finally(() => clearTimeout(timer));
}

const LEAD_CLASS = "mt-4 font-serif text-lg leading-relaxed text-muted";

export default define.page<typeof handler>(({ data: { status }, url }) => (
  <Page title="Import a class" width="max-w-3xl">
    <Breadcrumbs trail={[{ href: "/teach", label: "Classes" }]} />
    <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">Import a class</h1>
    {status?.state === "running"
      ? <ImportProgress percent={status.percent} isRepeated={url.searchParams.has("again")} />
      : status?.state === "done"
      ? <AlreadyImported id={status.cohortId} name={status.cohortName} />
      : <ArchiveForm error={status?.message ?? ""} />}
  </Page>
));

function ImportProgress({ percent, isRepeated }: { percent: number; isRepeated: boolean }) {
  return (
    <>
      <p class={LEAD_CLASS}>
        {isRepeated
          ? "This file is already being imported, and will make only one class."
          : "The archive is being imported."}{" "}
        You can leave this page. The class will appear in your list when it is complete.
      </p>
      <progress
        class="progress-bar mt-8 block w-full"
        value={percent}
        max={100}
        aria-label="Progress of the import"
      />
      <p role="status" class="mt-2 text-sm tabular-nums text-muted">{`${percent}% imported`}</p>
    </>
  );
}

function AlreadyImported({ id, name }: { id: string; name: string }) {
  return (
    <>
      <p role="status" class={`${LEAD_CLASS} break-words`}>
        You have already imported this file, as{" "}
        <bdi class="font-semibold">{name}</bdi>. No second class was made.
      </p>
      <div class="mt-8">
        <ButtonLink href={`/teach/cohorts/${id}`}>Open the class</ButtonLink>
      </div>
    </>
  );
}

function ArchiveForm({ error }: { error: string }) {
  return (
    <>
      <p class={LEAD_CLASS}>
        Choose an archive exported by a Truthlab site. It is imported as a new class. Its members
        have no accounts here: you can read their work, but they cannot sign in.
      </p>
      <form method="post" encType="multipart/form-data" class="mt-8">
        <label class="block text-sm font-semibold">
          {`Archive, up to ${formatSizeLimit(ARCHIVE_BYTES_MAX)}`}
          <input
            type="file"
            name="archive"
            accept=".gz,.truthlab"
            required
            aria-invalid={error === "" ? undefined : "true"}
            aria-describedby={error === "" ? undefined : "archive-error"}
            class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem] font-normal"
          />
        </label>
        {error !== "" && (
          <FormError id="archive-error" class="mt-2 text-[0.9375rem]">{error}</FormError>
        )}
        <div class="mt-5">
          <Button>Import</Button>
        </div>
      </form>
    </>
  );
}
