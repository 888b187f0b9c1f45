export * from "../../lib/matrix_view.ts";
export {
  /** @deprecated Use `MatrixFilter`. */
  type MatrixFilter as Asked,
  /** @deprecated Use `matrixUrl`. */
  matrixUrl as matrixAddress,
  /** @deprecated Use `STUCK_AFTER_SUBMISSIONS`. */
  STUCK_AFTER_SUBMISSIONS as STUCK_RUN,
} from "../../lib/matrix_view.ts";
