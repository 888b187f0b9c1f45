import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import type { TestSite } from "@/tests/server/start_site.ts";

/** Sends an instructor's request, as a POST if it has a body. Default: it follows redirects. */
export type SendRequest = (
  path: string,
  body?: BodyInit,
  redirect?: RequestRedirect,
) => Promise<Response>;

/** Signs in as the instructor. */
export async function signIn({ url, dataDir }: TestSite): Promise<SendRequest> {
  const signedIn = await fetch(`${url}/teach/open`, {
    method: "POST",
    body: new URLSearchParams({ token: await createInstructorToken(dataDir) }),
    headers: { origin: url },
    redirect: "manual",
  });
  await signedIn.body?.cancel();
  const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
  const headers = { cookie, origin: url };
  return (path, body, redirect) =>
    fetch(new URL(path, url), {
      method: body === undefined ? "GET" : "POST",
      headers,
      body,
      redirect,
    });
}
