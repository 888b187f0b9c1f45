export * from "../world/adversarial_node_ids.ts";
/** @deprecated Use `ADVERSARIAL_NODE_IDS`. */
export { ADVERSARIAL_NODE_IDS as FAR_NAMES } from "../world/adversarial_node_ids.ts";
