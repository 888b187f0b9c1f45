import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import {
  OPEN_TO_ANY_PAGE,
  OWNER_PARAMETER,
  type Ownership,
  toGuestWorkPath,
} from "@/lib/page_owner.ts";
import { sendRequest } from "../request/send_request.ts";
import { hasUnclaimedDrafts } from "./guest_work.ts";
import { getPageOwner, type PageOwner } from "./page_owner.ts";

/**
 * Hides the page while the browser is not signed in as its learner, and explains how to continue.
 * Also asks a signed-in learner about any unclaimed guest drafts.
 */
export function OwnerNotice({ account }: {
  /** Name on the account that the page belongs to. */
  account: string | undefined;
}) {
  const [ownership, setOwnership] = useState<Ownership>("own");
  const [isFormRefused, setFormRefused] = useState(false);
  const [guestWorkPath, setGuestWorkPath] = useState<string>();
  useLayoutEffect(() => ownership === "own" ? undefined : hideContent(), [ownership]);
  useEffect(() => {
    const owner = getPageOwner();
    const unmounted = new AbortController();
    setOwnership(owner.ownership);
    const path = toGuestWorkPath(location.pathname + location.search);
    const isBeingAsked = path.startsWith(`${location.pathname}?`);
    if (!isBeingAsked && hasUnclaimedDrafts(owner.learnerId)) setGuestWorkPath(path);
    const unsubscribe = owner.watch((newOwnership) => {
      setOwnership(newOwnership);
      setFormRefused(false);
    });
    guardForms(owner, { onRefused: () => setFormRefused(true), signal: unmounted.signal });
    addEventListener("online", () => setFormRefused(false), { signal: unmounted.signal });
    // This tab may have missed a sign-in in another tab.
    const refresh = () => !document.hidden && owner.ownership !== "own" && askWhoIsSignedIn();
    document.addEventListener("visibilitychange", refresh, { signal: unmounted.signal });
    return () => {
      unsubscribe();
      unmounted.abort();
    };
  }, []);
  return (
    <div role="status">
      {ownership !== "own" && (
        <BottomNotice isWarning>
          {isFormRefused && "Nothing was sent. "}
          {ownership === "signed-out"
            ? <SignedOut account={account} />
            : account === undefined
            ? <OtherVisitor />
            : <OtherAccount account={account} />}
        </BottomNotice>
      )}
      {ownership === "own" && isFormRefused && (
        <BottomNotice isWarning>You're offline, so nothing was sent. Try again later.</BottomNotice>
      )}
      {ownership === "own" && guestWorkPath !== undefined && (
        <BottomNotice>
          Somebody has written in this browser while signed out.{" "}
          <a href={guestWorkPath} class={LINK_CLASS}>Was that you?</a>
        </BottomNotice>
      )}
    </div>
  );
}

/** Takes the page's content out of the document. Returns a function that puts it back as it was. */
function hideContent(): () => void {
  const [main, { scrollY }] = [document.querySelector("main")!, globalThis];
  const emptyMain = main.cloneNode() as HTMLElement;
  main.replaceWith(emptyMain);
  // The footer says who is signed in.
  const footer = document.querySelector("body > footer");
  footer?.toggleAttribute("hidden", true);
  return () => {
    footer?.removeAttribute("hidden");
    emptyMain.replaceWith(main);
    scrollTo(0, scrollY);
  };
}

/** Returns whether there was an answer, which updates the page's owner. */
function askWhoIsSignedIn(): Promise<boolean> {
  return sendRequest("/api/owner").then(() => true, () => false);
}

function SignedOut({ account }: { account: string | undefined }) {
  return (
    <>
      <strong class="font-semibold">You are signed out.</strong>{" "}
      This page is hidden, and what you typed is kept. To go on,{" "}
      <NewTab href="/account/sign-in">sign in{account && ` as ${account}`}</NewTab>.
    </>
  );
}

function OtherAccount({ account }: { account: string }) {
  return (
    <>
      <strong class="font-semibold">Another account is signed in.</strong> This page belongs to{" "}
      {account}, so it is hidden. What you typed is kept. To go on,{" "}
      <NewTab href="/account">sign out there</NewTab> and sign in as {account}.
    </>
  );
}

function OtherVisitor() {
  return (
    <>
      <strong class="font-semibold">Somebody has signed in.</strong>{" "}
      This page has a guest's work, so it is hidden until they sign out or add it to their account.
      To use the account, <a href="" class={LINK_CLASS}>reload the page</a>.
    </>
  );
}

const LINK_CLASS = "font-medium text-accent underline underline-offset-4";

/** Link that opens in a new tab, so that text typed in this page is kept. */
function NewTab({ href, children }: { href: string; children: ComponentChildren }) {
  return (
    <a href={href} target="_blank" class={LINK_CLASS}>
      {children}
      <span class="sr-only">(opens a new tab)</span>
    </a>
  );
}

/**
 * Adds the page's owner to the URL of each submitted form, so that the server can reject forms from
 * a page of another account. If the server would reject a form with text that the learner has
 * typed, the browser does not submit it, and the text stays on the page. The same goes for any form
 * without a network, which the browser would replace with its error page.
 */
function guardForms(owner: PageOwner, options: {
  readonly onRefused: () => void;
  readonly signal: AbortSignal;
}): void {
  const confirmedForms = new WeakSet<HTMLFormElement>();
  // Listeners on the window run last. If a script has handled the form itself, `defaultPrevented`
  // is true by then.
  addEventListener("submit", async (event) => {
    const form = event.target as HTMLFormElement;
    if (event.defaultPrevented || form.method !== "post") return;
    // "" is this page without its fragment, which would take the focus from an `Alert` in the answer.
    const action = new URL(form.getAttribute("action") ?? "", location.href);
    if (action.origin !== location.origin || OPEN_TO_ANY_PAGE.includes(action.pathname)) return;
    action.searchParams.set(OWNER_PARAMETER, owner.learnerId);
    form.setAttribute("action", action.href);
    // A second click is not checked again, since the first may have signed the learner out.
    if (confirmedForms.has(form) || (navigator.onLine && !hasTypedText(form))) return;
    event.preventDefault();
    // A site on the learner's own computer answers without a network.
    const isOffline = !await askWhoIsSignedIn() && !navigator.onLine;
    if (isOffline || owner.ownership !== "own") return options.onRefused();
    confirmedForms.add(form);
    form.requestSubmit(event.submitter);
  }, { signal: options.signal });
}

function hasTypedText(form: HTMLFormElement): boolean {
  return [...form.elements].some((field) =>
    (field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement) &&
    field.value !== field.defaultValue
  );
}
