import type { ComponentChildren, FunctionComponent } from "preact";
import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { importFile } from "@/files/import_file.ts";
import { ROOT } from "@/files/root.ts";
import { define } from "@/server/site/define.ts";

/** The engine's guide from `docs/`, as compiled by the build. */
interface GuideModule {
  readonly default: FunctionComponent<{ components: { h1: typeof Title } }>;
}

export const handler = define.handlers({
  async GET() {
    const guide = await importFile(`${ROOT}/_fresh/content/guides/engine.js`) as GuideModule;
    return page({ Guide: guide.default });
  },
});

export default define.page<typeof handler>(({ data: { Guide } }) => (
  <Page
    title="The engine"
    about="How to check a protocol of your own with the simulator that grades the exercises."
    width="max-w-4xl"
    padding="large"
  >
    <div class="prose">
      <Guide components={{ h1: Title }} />
    </div>
  </Page>
));

function Title({ children }: { children: ComponentChildren }) {
  return <h1 class="font-sans text-4xl font-semibold tracking-[-0.03em]">{children}</h1>;
}
