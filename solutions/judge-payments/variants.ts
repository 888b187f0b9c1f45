// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  list_per_shop: {
    why: "Keeps each shop's orders in a list, finds them by their position, and logs every event.",
    edits: [
      ["charged = new Set<string>()", "lists: Record<string, { isCharged: boolean }[]> = {}"],
      [
        "    const isCharged = this.charged.has(order);",
        `    console.log(kind, order);
    if (kind === "order") (this.lists[shop] ??= []).push({ isCharged: false });
    const { isCharged } = this.lists[shop][number - 1];`,
      ],
      ["this.charged.add(order)", "this.lists[shop][number - 1].isCharged = true"],
    ],
  },
} satisfies Variants;
