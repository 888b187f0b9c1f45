/** @deprecated Use `engine/public_check_seed.ts`. */
export { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
