export { ErrorPage as default } from "@/server/site/ErrorPage.tsx";
