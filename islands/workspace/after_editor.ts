/** The parts of the workspace that load after the editor. As one module, they need one request. */
export { KeyboardHelp } from "./KeyboardHelp.tsx";
export { TaskExtras } from "./TaskExtras.tsx";
export { TypeErrors } from "./TypeErrors.tsx";
