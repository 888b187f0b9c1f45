import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { ROOT } from "@/files/root.ts";
import { locateImage } from "@/languages/images.ts";
import type { ProgramListeners } from "@/languages/language.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { openPython } from "@/languages/python/runtime/open_python.ts";

export const createPythonGuest = openPython(await Deno.readFile(await locateImage(ROOT, PYTHON)));

const API = `
from dataclasses import dataclass
from typing import ClassVar, Protocol

@dataclass(frozen=True)
class Vote:
    type: ClassVar = "Vote"
    is_granted: bool
    voters: list[str]

class Program(Protocol):
    def call(self, value: object) -> object: ...
    def show(self, value: object) -> str: ...
    def total(self, value: object) -> dict[str, int]: ...
    def on_start(self) -> None: ...
`;

/** Loads a program for a small API, in this process. */
export function loadPython(
  source: string,
  exports: Suite["exports"],
  listeners?: ProgramListeners,
): Guest {
  return createPythonGuest({ source, exports, api: API }, listeners);
}
