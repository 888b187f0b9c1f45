import { parseAccept } from "hono/utils/accept";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { Middleware } from "fresh";
import { MethodError } from "@/server/http/describe_error.ts";
import { type ActiveBuild, BUILD_ID_PARAMETER, getActiveBuild } from "./active_build.ts";
import type { BuiltFile } from "./build_manifest.ts";
import { completeServiceWorker, listOfflineFiles, SERVICE_WORKER_URL } from "./service_worker.ts";

const IMMUTABLE_CACHE_CONTROL = "public, max-age=31536000, immutable";
const FILE_METHODS = ["GET", "HEAD"];
const CHUNK_BYTES = 64 * 1024;

/**
 * Serves the public files that the build lists: bundles, and the files of `static/`. No other file can be
 * read. Unlike Fresh's own middleware, it compresses each file once, and lets browsers keep fonts.
 */
export function serveBuiltFiles<State>(getBuild = getActiveBuild): Middleware<State> {
  return serveFiles(getBuild, ({ privateSlug }) => privateSlug === undefined);
}

/** Serves the files of the private exercises that the visitor may see. */
export function servePrivateFiles<State extends { openedSlugs: readonly string[] }>(): Middleware<
  State
> {
  return serveFiles(
    getActiveBuild,
    ({ privateSlug }, { openedSlugs }) => openedSlugs.some((slug) => slug === privateSlug),
  );
}

function serveFiles<State>(
  getBuild: () => ActiveBuild,
  isServed: (file: BuiltFile, state: State) => boolean,
): Middleware<State> {
  const contents = new Map<string, Promise<Uint8Array<ArrayBuffer>>>();
  /** Reads a file only once, and caches its content. A failure is not cached. */
  const readOnce = (key: string, read: () => Promise<Uint8Array<ArrayBuffer>>) => {
    const content = contents.get(key) ?? read();
    contents.set(key, content);
    content.catch(() => contents.delete(key));
    return content;
  };
  return async (ctx) => {
    const build = getBuild();
    const { pathname } = ctx.url;
    const file = Object.hasOwn(build.files, pathname) ? build.files[pathname] : undefined;
    if (file === undefined || !isServed(file, ctx.state)) return await ctx.next();
    if (!FILE_METHODS.includes(ctx.req.method)) throw new MethodError(FILE_METHODS);

    const requestedBuildId = ctx.url.searchParams.get(BUILD_ID_PARAMETER);
    if (requestedBuildId !== null && requestedBuildId !== build.buildId) {
      // Redirect to the URL without the build's id: the page is of another build, and the file may
      // have changed, so it must not be cached under this URL.
      return ctx.redirect(pathname, 307);
    }
    const hash = pathname === SERVICE_WORKER_URL ? build.buildId : file.hash;
    const headers = new Headers({
      "Content-Type": file.contentType,
      "Cache-Control": chooseCacheControl(file, requestedBuildId !== null),
      "ETag": `W/"${hash}"`,
      "X-Content-Type-Options": "nosniff",
    });
    if (matchesEtag(ctx.req.headers.get("if-none-match"), hash)) {
      return new Response(null, { status: 304, headers });
    }
    const isCompressed = isCompressible(file.contentType) && acceptsGzip(ctx.req);
    if (isCompressible(file.contentType)) headers.set("Vary", "Accept-Encoding");
    if (isCompressed) headers.set("Content-Encoding", "gzip");
    const content = await readOnce(`${pathname} ${isCompressed}`, async () => {
      const bytes = await readContent(build, pathname);
      return isCompressed ? new Uint8Array(await promisify(gzip)(bytes)) : bytes;
    });
    if (content.length <= CHUNK_BYTES) return new Response(content, { headers });
    headers.set("Content-Length", String(content.length));
    // Stops Deno from compressing the file on every request from a client without gzip.
    headers.append("Cache-Control", "no-transform");
    return new Response(ReadableStream.from(splitIntoChunks(content)), { headers });
  };
}

function chooseCacheControl({ privateSlug, isImmutable }: BuiltFile, hasBuildId: boolean): string {
  // Neither a proxy nor the service worker stores such a response.
  if (privateSlug !== undefined) return "private, no-cache";
  return isImmutable || hasBuildId ? IMMUTABLE_CACHE_CONTROL : "no-cache";
}

async function readContent(build: ActiveBuild, url: string): Promise<Uint8Array<ArrayBuffer>> {
  const path = `${build.root}/${build.files[url].path}`;
  if (url !== SERVICE_WORKER_URL) return await Deno.readFile(path);
  const worker = completeServiceWorker(await Deno.readTextFile(path), listOfflineFiles(build));
  return new TextEncoder().encode(worker);
}

/** A response copies its bytes, and keeps them until a slow client has all. A stream shares them. */
function* splitIntoChunks(content: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < content.length; start += CHUNK_BYTES) {
    yield content.subarray(start, start + CHUNK_BYTES);
  }
}

/** Returns whether compression helps. Fonts and images are compressed already. */
function isCompressible(contentType: string): boolean {
  return /^text\/|json|javascript|svg/.test(contentType);
}

function acceptsGzip(request: Request): boolean {
  return parseAccept(request.headers.get("accept-encoding") ?? "")
    .some(({ type, q }) => type === "gzip" && q > 0);
}

function matchesEtag(ifNoneMatch: string | null, hash: string): boolean {
  if (ifNoneMatch === null) return false;
  const tags = ifNoneMatch.split(",").map((tag) => tag.trim().replace(/^W\//, ""));
  return tags.includes("*") || tags.includes(`"${hash}"`);
}
