import { type MatrixView, toFilterParams } from "@/lib/matrix_view.ts";
import { sendRequest } from "../request/send_request.ts";
import { listenToEvents } from "./listen_to_events.ts";

export interface CohortListener {
  readonly onView: (view: MatrixView) => void;
  /** Called when the connection to the server is lost or restored. */
  readonly onConnection: (isLive: boolean) => void;
}

/**
 * Keeps the view of a cohort's matrix up to date: fetches it again after every change, with one
 * request at a time.
 *
 * @returns a function that stops the updates.
 */
export function followCohort(
  initialView: MatrixView,
  { onView, onConnection }: CohortListener,
): () => void {
  const cohortUrl = `/teach/cohorts/${initialView.cohortId}`;
  const { asked, page } = initialView;
  const url = `${cohortUrl}/matrix?page=${page}&${toFilterParams(asked)}`;
  const closed = new AbortController();
  let shownRevision = initialView.revision;
  let latestRevision = shownRevision;
  let isFetching = false;
  const refresh = async () => {
    if (isFetching || latestRevision === shownRevision) return;
    isFetching = true;
    try {
      shownRevision = latestRevision;
      onView(await sendRequest<MatrixView>(url, { signal: closed.signal }));
    } catch {
      // An unknown revision makes the next event fetch the view again. The server sends an event as
      // soon as the connection is back.
      shownRevision = "?";
    } finally {
      isFetching = false;
    }
    if (latestRevision !== shownRevision && shownRevision !== "?") await refresh();
  };
  const close = listenToEvents(`${cohortUrl}/events`, {
    on: {
      revision(data) {
        onConnection(true);
        latestRevision = (data as { readonly revision: string }).revision;
        refresh();
      },
    },
    onLost: () => onConnection(false),
  });
  return () => {
    closed.abort();
    close();
  };
}
