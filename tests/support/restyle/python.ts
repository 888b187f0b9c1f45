import { parser } from "@lezer/python";
import { Edits } from "@/languages/typescript/runtime/edits.ts";
import type { Styles } from "./restyle.ts";

export const PYTHON_STYLES: Styles = {
  "other names": moveFields((_, number) => `self.field_${number}`),
  "enums": nameTexts("import enum\nclass Texts(enum.StrEnum):"),
  "constants": nameTexts("class Texts:"),
  "private fields": moveFields((name) => `self.__${name}`),
  "getters": rewrite((program) => {
    for (const each of program.listClosedClasses()) {
      const lines = program.listFields(each).flatMap((name) => [
        "@property",
        `def ${name}(self): return self.${name}_`,
        `@${name}.setter`,
        `def ${name}(self, value): self.${name}_ = value`,
      ]);
      program.beginBody(each, lines);
    }
  }),
  "a function in a field": rewrite((program) => {
    for (const each of program.listClosedClasses()) {
      const method = program.list("FunctionDefinition", each)
        .find((node) => program.readName(node) === "__init__");
      if (method) program.beginBody(method, ["self.describe_self = lambda: str(self)"]);
    }
  }),
  "top-level state": moveFields((name, number) => `TOP['${name} ${number}']`, "TOP = {}"),
  "debug prints": rewrite((program) => {
    for (const each of program.list("FunctionDefinition")) {
      // Printing may call special methods.
      if (program.readName(each).startsWith("__")) continue;
      const names = each.getChild("ParamList")!.getChildren("VariableName").map(program.read);
      const values = names.filter((name) => name !== "self").map((name) => `{${name}=}`);
      program.beginBody(each, [`print(f"called with ${values.join(" ")}")`]);
    }
  }),
};

type Node = ReturnType<typeof parser.parse>["topNode"];

function rewrite(change: (program: Program) => void) {
  return (source: string) => {
    const program = new Program(source);
    change(program);
    const changed = program.edits.apply();
    return changed === source ? undefined : changed;
  };
}

/** Replaces the names of timers and message types by `Texts.T0` and so on. */
function nameTexts(declaration: string) {
  return rewrite((program) => {
    const matches = program.source.matchAll(/(?<=set_timer\(|"(?:type|kind)": )"\w+"/g);
    const texts = [...new Set(matches.map(([text]) => text))];
    if (texts.length === 0) return;
    program.declare(declaration + texts.map((text, index) => `\n    T${index} = ${text}`).join(""));
    for (const node of program.list("String")) {
      const index = texts.indexOf(program.read(node));
      if (index >= 0) program.edits.replace(node.from, node.to, `Texts.T${index}`);
    }
  });
}

function moveFields(locate: (name: string, number: number) => string, declaration?: string) {
  return rewrite((program) => {
    let count = 0;
    for (const each of program.listClosedClasses()) {
      for (const name of program.listFields(each)) {
        const place = locate(name, ++count);
        for (const node of program.list("MemberExpression", each)) {
          if (program.read(node) === `self.${name}`) {
            program.edits.replace(node.from, node.to, place);
          }
        }
      }
    }
    if (count > 0 && declaration !== undefined) program.declare(declaration);
  });
}

class Program {
  readonly edits: Edits;
  readonly #root: Node;

  constructor(readonly source: string) {
    this.edits = new Edits(source);
    this.#root = parser.parse(source).topNode;
  }

  readonly read = ({ from, to }: Node) => this.source.slice(from, to);

  readName(definition: Node) {
    return this.read(definition.getChild("VariableName")!);
  }

  list(type: string, root = this.#root) {
    const nodes: Node[] = [];
    root.cursor().iterate(({ name, node }) => void (name === type && nodes.push(node)));
    return nodes;
  }

  /** Lists the classes that only the simulator creates, and that keep `self` inside. */
  listClosedClasses() {
    const names = this.list("VariableName").map(this.read);
    const isPlainUse = (node: Node) =>
      this.read(node) !== "self" || /^(?:MemberExpression|ParamList)$/.test(node.parent!.name);
    return this.#root.getChildren("ClassDefinition")
      .filter((each) =>
        !each.getChild("ArgList") && !/__(?:slots|dict|[gs]etattr)__/.test(this.read(each))
      )
      .filter((each) => names.filter((name) => name === this.readName(each)).length === 1)
      .filter((each) => this.list("VariableName", each).every(isPlainUse));
  }

  /** Lists the attributes that methods assign, except handlers and those of the class itself. */
  listFields(definition: Node) {
    const text = this.read(definition);
    const names = text.matchAll(/(?<=^ +self\.)(?!on_|__)\w+(?=:| = )/gm).map(([name]) => name);
    return [...new Set(names)]
      .filter((name) => !new RegExp(`^ {4}(?:def )?${name}\\b`, "m").test(text));
  }

  /** Adds code after the first import, which may have to stay first. */
  declare(code: string) {
    const position = this.#root.getChild("ImportStatement")?.to ?? 0;
    this.edits.wrap(position, position, `\n${code}\n`, "");
  }

  /** Adds lines at the top of a class or function, unless its body is on the line of its name. */
  beginBody(definition: Node, lines: readonly string[]) {
    const { from } = definition.getChild("Body")!.getChild("Statement")!;
    const indentation = this.source.slice(this.source.lastIndexOf("\n", from), from);
    if (indentation.trim() !== "") return;
    this.edits.wrap(from, from, lines.map((line) => line + indentation).join(""), "");
  }
}
