/** A table of numbers, each with a bar. */
export function BarTable({ caption, columnTitles, bars, emptyText }: {
  caption: string;
  columnTitles: readonly [label: string, value: string];
  bars: readonly { readonly label: string; readonly value: number; readonly href?: string }[];
  /** Text to show if all numbers are zero. */
  emptyText: string;
}) {
  const maxValue = Math.max(...bars.map(({ value }) => value), 0);
  if (maxValue === 0) return <p class="text-muted">{emptyText}</p>;
  return (
    <table class="w-full text-[0.9375rem]">
      <caption class="sr-only">{caption}</caption>
      <thead class="sr-only">
        <tr>
          <th scope="col">{columnTitles[0]}</th>
          <th scope="col">{columnTitles[1]}</th>
        </tr>
      </thead>
      <tbody>
        {bars.map(({ label, value, href }) => (
          <tr key={label}>
            <th
              scope="row"
              class="w-[1%] whitespace-nowrap py-1 pr-4 text-left font-normal text-muted"
            >
              {label}
            </th>
            <td class="py-1">
              <span class="flex items-center gap-3">
                <svg
                  viewBox="0 0 100 10"
                  preserveAspectRatio="none"
                  aria-hidden="true"
                  class="h-4 min-w-0 flex-1"
                >
                  <rect width={(100 * value) / maxValue} height="10" class="fill-accent" />
                </svg>
                <span class="w-14 text-right tabular-nums">
                  {href === undefined || value === 0 ? value.toLocaleString("en") : (
                    <a
                      href={href}
                      class="block font-medium text-accent underline underline-offset-4"
                    >
                      {value.toLocaleString("en")}
                    </a>
                  )}
                </span>
              </span>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
