import type { ComponentChildren } from "preact";
import { FailureHeadline, type FailureHeadlineProps } from "./FailureHeadline.tsx";

interface FailureCauseProps extends FailureHeadlineProps {
  /** Help with the failure. */
  readonly children?: ComponentChildren;
}

/** Everything between a check's promise and its run. */
export function FailureCause({ children, ...headline }: FailureCauseProps) {
  return (
    <div class="failure-cause">
      <FailureHeadline {...headline} />
      {children}
    </div>
  );
}
