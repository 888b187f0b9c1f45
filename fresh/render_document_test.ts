import assert from "node:assert/strict";
import { type ComponentChildren, createContext, h, type VNode } from "preact";
import { useContext } from "preact/hooks";
import { renderToString } from "preact-render-to-string";
import { type BuildCache, EMPTY_BUILD, type Island } from "./build_cache.ts";
import { renderDocument } from "./render_document.ts";
import { asset, Head } from "./runtime.ts";

function Counter({ start }: { start: unknown }): VNode {
  return h("button", null, `count ${start}`) as VNode;
}
function Panel({ children }: { children?: ComponentChildren }): VNode {
  return h("div", null, children) as VNode;
}
const OuterContent = createContext((): ComponentChildren => null);
function Outer(): VNode {
  return h("section", null, useContext(OuterContent)()) as VNode;
}

const BUILD: BuildCache = {
  manifest: { ...EMPTY_BUILD.manifest, clientEntry: "/_fresh/client.js", buildId: "b1" },
  islands: new Map<unknown, Island>([
    [Counter, { name: "Counter", url: "/_fresh/Counter.js" }],
    [Outer, { name: "Outer", url: "/_fresh/Outer.js" }],
  ]),
};

async function render(content: ComponentChildren, pathname = "/") {
  const rendered = await renderDocument({
    content,
    build: BUILD,
    pathname,
    wrap: (Component) =>
      Promise.resolve(
        h(
          "html",
          null,
          h("head", null, h("title", null, "Site")),
          h("body", null, h(Component, null)),
        ) as VNode,
      ),
  });
  assert(!(rendered instanceof Response));
  return rendered;
}

Deno.test("renderDocument() marks islands, and starts them with their props", async () => {
  const { html, preloads } = await render(h(Panel, null, h(Counter, { start: 3 })));

  assert.match(
    html,
    /<div><!--frsh:island:Counter:0:--><button>count 3<\/button><!--\/frsh:island-->/,
  );
  assert(html.includes(`import { boot } from "/_fresh/client.js";`));
  assert(html.includes(String.raw`boot({Counter},"[{\"start\":3}]","b1");`));
  assert.deepEqual(preloads, ["/_fresh/client.js", "/_fresh/Counter.js"]);
});

Deno.test("renderDocument() treats an island that another island created as a part of it", async () => {
  const Indirect = () => h(Counter, { start: 5 });
  for (const value of [Indirect, () => h(Panel, null, h(Indirect, null))]) {
    const { html } = await render(h(OuterContent.Provider, { value }, h(Outer, null)));

    assert.equal(html.match(/<!--frsh:island/g)?.length, 1);
    assert(html.includes("count 5"));
    assert(!html.includes("/_fresh/Counter.js"));
  }
});

Deno.test("renderDocument() loads an island that the page created, even inside another", async () => {
  function Page() {
    // An island that has finished rendering must not count as the creator.
    renderToString(h(Outer, null));
    const element = h(Counter, { start: 5 });
    return h(OuterContent.Provider, { value: () => element }, h(Outer, null));
  }
  const { html, preloads } = await render(h(Page, null));

  assert.match(html, /<section><!--frsh:island:Counter:/);
  assert(preloads.includes("/_fresh/Counter.js"));
});

Deno.test("renderDocument() adds no script to a page without islands", async () => {
  const { html, preloads } = await render(h("p", null, "text"));

  assert(!html.includes("<script"));
  assert.deepEqual(preloads, []);
});

Deno.test("renderDocument() escapes props that could end the script", async () => {
  const { html } = await render(h(Counter, { start: "</script><script>alert(1)</script><!--" }));

  const script = html.slice(html.indexOf("<script"));
  assert.equal(script.match(/<\/script>/g)?.length, 1);
  assert(!script.includes("<!--"));
});

Deno.test("renderDocument() rejects props of islands that are not JSON", async () => {
  for (const start of [() => 1, new Map(), NaN, h("b", null)]) {
    await assert.rejects(render(h(Counter, { start })), /"start" that is not JSON/);
  }
});

Deno.test("Head adds elements to the document's head, and replaces the title", async () => {
  const { html } = await render([
    h(Head, null, h("title", null, "Page"), h("meta", { name: "robots", content: "none" })),
    h("p", null, "text"),
  ]);

  const head = html.slice(0, html.indexOf("</head>"));
  assert(head.includes("<title>Page</title>"));
  assert(!head.includes("Site"));
  assert(head.includes(`<meta name="robots" content="none"`));
});

Deno.test("renderDocument() marks links to this page and its parents", async () => {
  const { html } = await render([
    h("a", { href: "/a" }, "above"),
    h("a", { href: "/a/b" }, "here"),
    h("a", { href: "/ab" }, "other"),
  ], "/a/b");

  assert.match(html, /href="\/a" data-ancestor="true" aria-current="true">above/);
  assert.match(html, /href="\/a\/b" data-current="true" aria-current="page">here/);
  assert.match(html, /href="\/ab">other/);
});

Deno.test("asset() adds the build's id to paths on this site, and changes no other URL", () => {
  assert.match(asset("/styles.css?a=1#b"), /^\/styles\.css\?a=1&__frsh_c=\w+#b$/);
  assert.equal(asset("https://example.org/a"), "https://example.org/a");
  assert.equal(asset("//example.org/a"), "//example.org/a");
  assert.equal(asset(asset("/a")), asset("/a"));
});
