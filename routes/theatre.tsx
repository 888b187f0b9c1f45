import { Head } from "fresh/runtime";
import SharedTraceViewer from "@/islands/SharedTraceViewer.tsx";
import { define } from "@/server/site/define.ts";

export default define.page(() => (
  <div class="trace-page">
    <Head>
      <title>A run, step by step · Truthlab</title>
    </Head>
    <div class="trace-page-head">
      <p>A shared run, step by step</p>
    </div>
    <SharedTraceViewer />
  </div>
));
