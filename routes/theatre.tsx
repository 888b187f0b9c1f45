import { PageHead } from "@/components/Page.tsx";
import SharedTraceViewer from "@/islands/SharedTraceViewer.tsx";
import { define } from "@/server/site/define.ts";

export default define.page(() => (
  <div class="trace-page">
    <PageHead title="A run, step by step" />
    <div class="trace-page-head">
      <p>A shared run, step by step</p>
    </div>
    <SharedTraceViewer />
  </div>
));
