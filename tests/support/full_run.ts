/** True under `deno task test --all`, which also runs the tests that take long. */
export const IS_FULL_RUN: boolean = Deno.env.get("TEST_ALL") === "1";
