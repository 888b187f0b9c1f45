import { useState } from "preact/hooks";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { copyText } from "./copy_text.ts";

const BUTTON_CLASS =
  "touch inline-flex min-h-[2.25rem] items-center rounded-md border border-line bg-panel px-3 font-semibold hover:border-muted";

/** Buttons that copy and download a program. The download needs no JavaScript. */
export default function ProgramButtons({ source, slug, language, author }: {
  source: string;
  slug: string;
  language: LanguageName;
  /** For staff: the learner's name as part of a file name. */
  author?: string;
}) {
  const [status, setStatus] = useState("");
  const copy = async () => {
    setStatus(await copyText(source) ? "Copied." : "Could not copy. Download it instead.");
  };
  return (
    <div class="my-3 flex select-none flex-wrap items-center gap-2 text-sm print:hidden">
      <button type="button" onClick={copy} class={BUTTON_CLASS}>Copy program</button>
      <a
        href={`data:application/octet-stream,${encodeURIComponent(source)}`}
        download={(author ? `${slug}_${author}` : slug) + getLanguage(language).extension}
        class={BUTTON_CLASS}
      >
        Download
      </a>
      <span aria-live="polite" class="text-muted">{status}</span>
    </div>
  );
}
