import { useEffect, useState } from "preact/hooks";
import { copyText } from "./copy_text.ts";

/** Shows a full URL of this site, with a button that copies it. */
export default function CopyAddress({ path }: { path: string }) {
  const [state, setState] = useState<"" | "Copied." | "Select and copy the link.">("");
  // The site may have several host names, so show the one in the browser's address bar.
  const [origin, setOrigin] = useState("");
  useEffect(() => setOrigin(location.origin), []);
  const copy = async () => {
    setState(await copyText(location.origin + path) ? "Copied." : "Select and copy the link.");
  };
  return (
    <span class="flex flex-wrap items-center gap-x-3 gap-y-1 text-[0.9375rem]">
      <span class="select-all break-all font-mono text-[0.8125rem]">{origin + path}</span>
      <button
        type="button"
        onClick={copy}
        class="min-h-[2.25rem] rounded-md border border-line px-2.5 text-sm font-semibold hover:border-muted"
      >
        Copy link
      </button>
      <span role="status" class="text-sm text-muted">{state}</span>
    </span>
  );
}
