import type { OpenRuntime } from "@/languages/language.ts";
import { createGuest } from "./create_guest.ts";

/** TypeScript runs in the engine's own heap, so its runtime is the inner sandbox. */
export const openTypeScript: OpenRuntime = () => ({ source, exports, fuelTotal }, listeners) =>
  createGuest(source, exports, { ...listeners, fuelTotal });
