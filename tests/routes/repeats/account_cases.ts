import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { createInvitation, listInvitations } from "@/server/classes/staff_invitations.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import { createUnsubscribeLink } from "@/server/notifications/unsubscribe_link.ts";
import { makeAuthenticator } from "@/tests/server/make_authenticator.ts";
import { makeCohort } from "@/tests/server/visitors.ts";
import { ADA, type RepeatCases, type Scene, slug } from "./scene.ts";
import { createVisitor, SITE, type Visitor } from "./visitor.ts";

export const BOB = { name: "Bob", email: "bob@uni.example", password: "a few other words" };

export const ACCOUNT_CASES: RepeatCases = {
  "POST /account/sign-up": ({ guest }) => () =>
    guest.press("/account/sign-up", "Create account", BOB),
  "POST /account/sign-up, with a guest's work": async ({ guest }) => {
    await saveDraft(guest);
    return () => guest.press("/account/sign-up", "Create account", BOB);
  },
  "POST /account/sign-in": async ({ guest }) => {
    await saveDraft(guest);
    return () => guest.press("/account/sign-in", "Sign in", ADA);
  },
  "POST /account/guest-work": async ({ guest }) => {
    await saveDraft(guest);
    await guest.press("/account/sign-in", "Sign in", ADA);
    return () => guest.press("/account/guest-work", "Yes, add it to my account");
  },
  "POST /account/sign-out": ({ ada }) => () => ada.press("/account", "Sign out"),
  "POST /account/sessions, one": async ({ ada, guest }) => {
    await guest.press("/account/sign-in", "Sign in", ADA);
    return () => ada.press("/account", "form[action='/account/sessions'] button");
  },
  "POST /account/sessions, all": ({ ada }) => () => ada.press("/account", "Sign out everywhere"),
  "POST /account/password": ({ ada }) => () =>
    ada.press("/account/password", "Save password", { ...BOB, current: ADA.password }),
  "POST /account/reset, with a password": async (scene) => {
    const page = await openResetLink(scene);
    return () => scene.guest.press(page, "Save and sign in", { password: BOB.password });
  },
  "POST /account/reset, without changes": async (scene) => {
    const page = await openResetLink(scene);
    return () => scene.guest.press(page, "Sign in without changes");
  },
  "POST /account/invitation": async ({ db, cohortId, guest }) => {
    await createInvitation(db, cohortId, "owner");
    const [{ code }] = await listInvitations(db, "cohort_id", cohortId);
    return () => guest.press(`/account/invitation?code=${code}`, "Create account and join", BOB);
  },
  "POST /account, name": ({ ada }) => () => ada.press("/account", "Save name", { name: "Ada B" }),
  "POST /account, join": async (scene) => {
    const { join_code } = (await findCohort(scene.db, await makeCohort(scene, "owner")))!;
    return () => scene.ada.press("/account", "Join class", { code: join_code });
  },
  "POST /account, roster address": async ({ db, cohortId, ada }) => {
    await importRoster(db, cohortId, [{ name: "Birch, A.", email: "b@uni.example" }], "owner");
    return () => ada.press("/account", "Save address", { "roster-email": "b@uni.example" });
  },
  "POST /account, revoke link": async ({ services, ada }) => {
    await services.resetLinks.make(ada.id, "owner");
    return () => ada.press("/account", "Revoke link");
  },
  "POST /account/tokens, create": ({ guest }) => () => createToken(guest),
  "POST /account/tokens, revoke": async ({ ada }) => {
    await createToken(ada);
    return () => ada.press("/account/tokens", "button[name=revoke]");
  },
  "POST /account/tokens/allow": ({ guest }) => () =>
    guest.press(`/account/tokens/allow?name=a&hash=${"a".repeat(64)}`, "Allow without an account"),
  "DELETE /api/token": async (scene) => {
    const headers = { authorization: `Bearer ${await createToken(scene.ada)}` };
    return () => createVisitor(scene.send).send("DELETE", "/api/token", undefined, headers);
  },
  "POST /api/passkeys/options": ({ guest }) => () => askForPasskeyOptions(guest, "add"),
  "POST /api/passkeys": async ({ guest }) => {
    const passkey = await makeAuthenticator(SITE);
    const answer = await passkey.create(await askForPasskeyOptions(guest, "add"));
    return () => guest.send("POST", "/api/passkeys", answer);
  },
  "POST /api/passkeys/enter": async ({ ada, guest }) => {
    const passkey = await addPasskey(ada);
    const answer = await passkey.get(await askForPasskeyOptions(guest, "enter"));
    return () => guest.send("POST", "/api/passkeys/enter", answer);
  },
  "POST /account/passkeys": async ({ ada }) => {
    await addPasskey(ada);
    return () => ada.press("/account", "button[name=remove]");
  },
  "POST /teach/open": async ({ dataDir, guest }) => {
    const token = await createInstructorToken(dataDir);
    return () => guest.press("/teach/open", "Open", { token });
  },
  "POST /progress/delete, an account": ({ ada }) => () => deleteEverything(ada),
  "POST /progress/delete, a guest": async ({ guest }) => {
    await saveDraft(guest);
    return () => deleteEverything(guest);
  },
  "POST /notifications, read": async ({ db, cohortId, ada }) => {
    await notifyLearners(db, [ada.id], { kind: "comment", slug, path: "/", text: "A", cohortId });
    return () => ada.press("/notifications", "Mark all as read");
  },
  "POST /notifications, mail": ({ services, ada }) => {
    Object.assign(services, { sendsMail: true });
    return () => ada.press("/notifications", "Stop e-mail");
  },
  "POST /notifications/unsubscribe": async ({ services, ada, guest }) => {
    const link = await createUnsubscribeLink(services.tickets, ada.id);
    return () => guest.press(link, "Stop e-mail");
  },
  "POST /theme": ({ guest }) => () => guest.press("/account/sign-in", "button[value=dark]"),
};

export function saveDraft(visitor: Visitor, source = "let a;"): Promise<Response> {
  return visitor.send("PUT", `/api/exercises/${slug}/draft`, { source, base: 0 });
}

export function deleteEverything(visitor: Visitor) {
  return visitor.press("/progress/delete", "Delete everything", { words: "delete everything" });
}

export async function createToken(visitor: Visitor): Promise<string | undefined> {
  const { text } = await visitor.press("/account/tokens", "Create token", { name: "laptop" });
  return text.match(/truthlab_[\w-]{20,}/)?.[0];
}

/** Opens a reset link for Ada in the guest's browser, and returns the page with the choices. */
export async function openResetLink({ services, ada, guest }: Scene) {
  const code = (await services.resetLinks.make(ada.id, "owner"))!;
  return await guest.press("/account/reset", "Continue", { code });
}

async function askForPasskeyOptions(visitor: Visitor, purpose: "add" | "enter") {
  const body = { purpose, name: "Bob" };
  return await (await visitor.send("POST", "/api/passkeys/options", body)).json();
}

async function addPasskey(visitor: Visitor) {
  const passkey = await makeAuthenticator(SITE);
  const answer = await passkey.create(await askForPasskeyOptions(visitor, "add"));
  await visitor.send("POST", "/api/passkeys", answer);
  return passkey;
}
