import { HttpError } from "fresh";
import { writeLearnerExport } from "@/server/accounts/learner_export.ts";
import { define } from "@/server/site/define.ts";
import { createDownloadResponse } from "@/server/http/download.ts";

export const handler = define.handlers({
  /** Downloads all data stored about the current learner. */
  async GET(ctx) {
    const { learner, services } = ctx.state;
    if (learner === undefined) throw new HttpError(404, "No data about you is stored here yet.");
    const textStream = ReadableStream.from(await writeLearnerExport(services, learner.id));
    return createDownloadResponse(textStream.pipeThrough(new TextEncoderStream()), {
      name: "truthlab-my-data.json",
      type: "application/json; charset=utf-8",
    });
  },
});
