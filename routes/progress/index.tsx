/** The table of contents, at an address that bookmarks have. */
export { default, handler } from "../chapter/index.tsx";
