import { useEffect, useState } from "preact/hooks";

/**
 * Days on which the clocks of two time zones are compared: one in winter, one in summer. In
 * milliseconds since 1970.
 */
const COMPARED_DAYS_MS = [Date.UTC(2026, 0, 15), Date.UTC(2026, 6, 15)];

/** Warns instructors if a cohort's time zone differs from that of their browser. */
export default function OtherTimeZone({ timeZone, settingsUrl }: {
  timeZone: string;
  /**
   * URL of the page for changing the cohort's time zone; undefined if the visitor may not change
   * it.
   */
  settingsUrl: string | undefined;
}) {
  const [browserTimeZone, setBrowserTimeZone] = useState(timeZone);
  useEffect(() => setBrowserTimeZone(Intl.DateTimeFormat().resolvedOptions().timeZone), []);
  if (
    COMPARED_DAYS_MS.every((day) =>
      formatClock(day, browserTimeZone) === formatClock(day, timeZone)
    )
  ) return null;
  return (
    <p class="mt-3 text-[0.9375rem] font-medium text-warn">
      {`Your browser's time zone is ${browserTimeZone}. `}
      {settingsUrl !== undefined && (
        <a href={settingsUrl} class="text-accent underline underline-offset-4">
          Change the class's time zone
        </a>
      )}
    </p>
  );
}

function formatClock(ms: number, timeZone: string): string {
  return new Date(ms).toLocaleString("en", { timeZone });
}
