import { useEffect, useState } from "preact/hooks";
import { Button } from "@/components/Button.tsx";
import { toGuestWorkPath } from "@/lib/page_owner.ts";
import { loadModule } from "./lazy/load_module.ts";
import { ApiError } from "./request/api_error.ts";
import { sendRequest } from "./request/send_request.ts";

/**
 * Signs in with a passkey, or adds one to the account. Without an account, it creates one with the
 * name, join code and e-mail address from the same form. Renders nothing if the browser does not
 * support passkeys.
 */
export default function PasskeyButton({ purpose, label, nextUrl: returnPath }: {
  purpose: "enter" | "add";
  label: string;
  /** URL to open afterwards. */
  nextUrl: string;
}) {
  const [isSupported, setIsSupported] = useState(false);
  const [isBusy, setIsBusy] = useState(false);
  const [error, setError] = useState<string>();
  useEffect(() => setIsSupported(typeof PublicKeyCredential === "function"), []);
  const handleClick = async (event: Event) => {
    const { form } = event.currentTarget as HTMLButtonElement;
    const fields = form === null ? {} : Object.fromEntries(new FormData(form));
    setIsBusy(true);
    setError(undefined);
    try {
      const { next = returnPath, asksAboutGuest } = await runPasskeyCeremony(purpose, fields);
      location.assign(asksAboutGuest ? toGuestWorkPath(next) : next);
    } catch (failure) {
      setError(describePasskeyFailure(failure));
      setIsBusy(false);
    }
  };
  if (!isSupported) return null;
  if (isIpAddress(location.hostname)) return <HostNameNotice />;
  return (
    <div>
      <Button type="button" kind="secondary" class="w-full" disabled={isBusy} onClick={handleClick}>
        {label}
      </Button>
      {error !== undefined && (
        <p role="alert" class="mt-2 text-[0.9375rem] font-medium text-bad">{error}</p>
      )}
    </div>
  );
}

/** A passkey is bound to a domain name, so browsers refuse it at an IP address. */
function HostNameNotice() {
  const { hostname, href } = location;
  const url = new URL(href);
  url.hostname = "localhost";
  return (
    <p class="text-sm text-muted">
      Passkeys do not work at an IP address. {["127.0.0.1", "[::1]"].includes(hostname) && (
        <>
          To use one, open{" "}
          <a href={url.href} class="font-medium text-accent underline underline-offset-4">
            this page at localhost
          </a>.
        </>
      )}
    </p>
  );
}

function isIpAddress(hostname: string): boolean {
  return /^[\d.]+$/.test(hostname) || hostname.startsWith("[");
}

/** Creates a passkey or signs in with one. Returns what the server says about the next page. */
async function runPasskeyCeremony(
  purpose: "enter" | "add",
  fields: Record<string, unknown>,
): Promise<{ readonly next?: string; readonly asksAboutGuest?: boolean }> {
  const { name, code, email } = fields;
  // Loaded on click: most visits do not need it.
  const { startAuthentication, startRegistration } = await loadModule(() =>
    import("@simplewebauthn/browser")
  );
  const optionsJSON = await postJson("/api/passkeys/options", { purpose, name, code, email });
  const [url, answer] = purpose === "enter"
    ? ["/api/passkeys/enter", await startAuthentication({ optionsJSON: optionsJSON as never })]
    : ["/api/passkeys", await startRegistration({ optionsJSON: optionsJSON as never })];
  return await postJson(url, answer);
}

function postJson<Answer>(url: string, body: unknown): Promise<Answer> {
  return sendRequest(url, { method: "POST", body });
}

function describePasskeyFailure(failure: unknown): string {
  if (failure instanceof ApiError) return failure.message;
  const { name } = failure as Error;
  if (name === "NotAllowedError" || name === "AbortError") {
    return "No passkey was chosen, or it took too long.";
  }
  if (name === "InvalidStateError") return "This device already has a passkey for this account.";
  return "The browser could not use a passkey.";
}
