import { DataText } from "@/components/DataText.tsx";
import { selectTypes } from "@/engine/world/data_types.ts";
import { formatData } from "@/explanations/format_trace_data.ts";
import type { NodeView } from "@/explanations/state/cluster_state.ts";

/** The fields of every node after a step. */
export function NodeStates({ views }: { views: readonly NodeView[] }) {
  return (
    <div class="story-states">
      {views.map(({ name, fields, fieldTypes }) => (
        <div key={name} role="group" aria-label={name}>
          <p class="font-mono font-semibold">{name}</p>
          <dl>
            {Object.entries(fields).map(([key, value]) => (
              <div key={key}>
                <dt>{key}</dt>
                <dd>
                  <DataText text={formatData(value, selectTypes(fieldTypes, key))} />
                </dd>
              </div>
            ))}
          </dl>
        </div>
      ))}
    </div>
  );
}
