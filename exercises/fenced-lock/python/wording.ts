import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ['`{ type: "acquire" }`', "`Acquire()`"],
    ['`{ type: "granted", token }`', "`Granted(token)`"],
    ['`{ type: "release", token }`', "`Release(token)`"],
    ['`{ type: "read", token }`', "`Read(token)`"],
    ['`{ type: "content", token, lines }`', "`Content(token, lines)`"],
    ['`{ type: "write", token, lines }`', "`Write(token, lines)`"],
    ['`{ type: "written", token }`', "`Written(token)`"],
    ['`{ type: "refused", token }`', "`Refused(token)`"],
    ["(from, ", "(sender, "],
  ],
} satisfies Wording;
