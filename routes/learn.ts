import { packTar } from "modern-tar";
import { ROOT } from "@/files/root.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { define } from "@/server/site/define.ts";
import { VERSION } from "@/server/version.ts";

export const config = { routeOverride: "/learn.tgz" };

/**
 * Returns the command-line program for learners, as a package that `npx` can run. It contains this
 * site's address and loads everything else from here, so it always fits the site.
 */
export const handler = define.handlers({
  async GET(ctx) {
    const packageJson = {
      name: "truthlab-learn",
      version: VERSION,
      type: "module",
      bin: "launch.mjs",
      engines: { node: ">=26" },
      site: relyingPartyOf(ctx).origin,
    };
    const files = {
      "package.json": JSON.stringify(packageJson),
      "launch.mjs": await Deno.readTextFile(`${ROOT}/_fresh/learn/launch.mjs`),
    };
    const tar = await packTar(
      Object.entries(files).map(([name, text]) => {
        const body = new TextEncoder().encode(text);
        return { header: { name: `package/${name}`, size: body.length, mode: 0o755 }, body };
      }),
    );
    const body = new Blob([tar]).stream().pipeThrough(new CompressionStream("gzip"));
    return new Response(body, {
      headers: { "Content-Type": "application/gzip", "Cache-Control": "no-cache" },
    });
  },
});
