/**
 * What a language reports to the debugger during a replay: an outline of the program, and then
 * every statement that runs and every value. The debugger knows a language only through this file.
 */

/** The structure of a program. */
export interface Outline {
  /** The program with spaces in place of its comments. It may lack its types. */
  readonly code: string;
  /**
   * Each site comes directly before the sites inside it, which are in the order of the code. The
   * index is the site's number. Classes, blocks, imports and types are no sites.
   */
  readonly sites: readonly Site[];
  readonly dialect: Dialect;
  /**
   * By site: what a name such as `ASK` or `Kind.Ask` stands for once the top level has run. It may be
   * empty until then.
   */
  readonly constants: ReadonlyMap<number, Constant>;
}

export interface Constant {
  /** The values that a trace may have for it, such as the name or the value of an enum's member. */
  readonly forms: readonly (string | number)[];
  /** The forms of a class are its name, and then those of its subclasses. */
  readonly isClass?: boolean;
}

/** The meaning of a language's own words. Values are given as in `ProbedValue.brief`. */
export interface Dialect {
  /** The name of a method's own object. */
  readonly selfName: string;
  readonly constructorName: string;
  readonly trueText: string;
  readonly falseText: string;
  /** The result of a function that returns nothing. */
  readonly absentText: string;
  /** The values that fail a test. */
  readonly falsyTexts: readonly string[];
  /** The operators of assignments that may skip their value. */
  readonly conditionalAssignments: readonly string[];
  /** Built-in methods that may change their collection. */
  readonly changingMethods: readonly string[];
  /** Those of them that always store their second argument under the first. */
  readonly storingMethods: readonly string[];
  /** Built-in methods that return the part under their first argument. */
  readonly lookupMethods: readonly string[];
  /** Built-in methods that test whether their collection has their first argument. */
  readonly memberMethods: readonly string[];
  /** Built-in functions and methods that call the program to put items in order. */
  readonly sortingFunctions: readonly string[];
  /** Built-in classes of collections, which take their first parts as an argument. */
  readonly collectionClasses: readonly string[];
  /** The function that copies the fields of its last argument into its first, and returns that. */
  readonly fieldCopier?: string;
}

/** A function, a statement or an expression. */
export interface Site {
  readonly kind: "function" | "case" | StatementKind | ExpressionKind;
  /** Number of the site around it. Absent at the top level, and directly inside a class there. */
  readonly parent?: number;
  readonly role?: Role;
  /** Its range in the outline's `code`, in UTF-16 units. */
  readonly start: number;
  readonly end: number;
  /** Its first and last line in the learner's file, from 1. */
  readonly line: number;
  readonly endLine: number;
  /** For a statement: where it starts and ends in those lines, in UTF-16 units from 0. */
  readonly column?: number;
  readonly endColumn?: number;
  /** See the kinds. A function has the name by which it is called, if there is one. */
  readonly name?: string;
  /** For a method or a statement directly inside a class: the name of that class. */
  readonly className?: string;
  /** For a `name` that the program binds: the number of the first site that binds this variable. */
  readonly variable?: number;
  /** For a value in a `record` or `pattern`, or an argument with a keyword: its fixed key. */
  readonly key?: string;
  /** True for `...x`, `*x` and `**x`, also as a parameter or target. The site is `x`. */
  readonly isSpread?: true;
  /** For a parameter: the position of its argument, from 0. Python's `self` has none. */
  readonly position?: number;
  /** For a parameter or target that gets a part of the value: the keys and indexes that lead there. */
  readonly path?: readonly string[];
}

/** The comments name the roles of the sites inside. A function has `parameter` and `body`. */
export type StatementKind =
  /** `test`, `then`, `else`. */
  | "if"
  /** `test`, or `target` and `subject`; `body`, `else`. Other parts of its head are `value`. */
  | "loop"
  /** `subject`, and cases as `body`. A case has a `test` per alternative, `target`, `guard`, `body`. */
  | "switch"
  /** `body`, `catch`, `else`, `finally`. */
  | "try"
  /**
   * `value`. Its name is "return", "break", "continue" or "throw". A function that consists of an
   * expression has a "return" around it.
   */
  | "exit"
  /** Any other, also a class's field with its first value: `value`, or `test` in an assertion; `body`. */
  | "statement";

export type ExpressionKind =
  /** A number, string, boolean or absent value. A string's content is its name. */
  | "literal"
  /** A variable, also `this`. */
  | "name"
  /** `object`, and a name as in `a.b` or a `key` as in `a[b]`. */
  | "field"
  /** `callee`, `argument`; also with `new`. It has the name of its callee. */
  | "call"
  /** `operand`. Its name is "equal", "unequal", "instance" or "member" if it tests just that. */
  | "comparison"
  /** `operand`. Its name is "and", "or", "not" or "default" (for `??`). */
  | "logic"
  /** `operand`, with any other operator. */
  | "arithmetic"
  /** `test`, `then`, `else`. */
  | "choice"
  /** An object or dict: `value`, each after its `key` if that is computed. */
  | "record"
  /** An array, list, tuple or set: `value`. */
  | "list"
  /**
   * `target`, `value`; also a declaration. Each name or field of a pattern is a target of its own.
   * Its name is the operator if it also reads its target, as `+=` and `++` do.
   */
  | "assignment"
  /** The test of a case that is no value. It has the name of its class, and literals as `value`. */
  | "pattern"
  /** Any other: `operand`. A comprehension has `value`, `target`, `subject` and `test`. */
  | "expression";

export type Role =
  | "parameter"
  | "body"
  | "test"
  | "guard"
  | "then"
  | "else"
  | "catch"
  | "finally"
  | "subject"
  | "target"
  | "value"
  | "object"
  | "key"
  | "callee"
  | "argument"
  | "operand";

/** Maximum lengths of a value's two texts. Longer ones have "…" in place of some parts. */
export const BRIEF_LENGTH_MAX = 48;
export const FULL_LENGTH_MAX = 2_000;

/** A value as its language writes it. Describing it runs none of the program's code. */
export interface ProbedValue {
  /** For an object it is empty, unless the probe wants "contents". */
  readonly brief: string;
  /** Set if `brief` leaves something out, and the probe wants "contents". */
  readonly full?: string;
  /** For a value with parts: a number that only this object has, during the whole replay. */
  readonly object?: number;
  /** Equal for equal keys, where the other fields do not tell: a long string, or Python's tuple. */
  readonly key?: string;
  /** Set for a collection of up to `PROBED_PARTS_MAX` parts, if the probe wants them. */
  readonly parts?: readonly ProbedPart[];
  /** Returns the object as it is now, for `toJson`. Set if the probe wants a reader. */
  readonly read?: () => unknown;
}

export const PROBED_PARTS_MAX = 100;

/** A part of a collection, without contents. A list's item has no key, and a set's is its own key. */
export interface ProbedPart {
  readonly key?: ProbedValue;
  readonly value: ProbedValue;
}

/**
 * Watches a program. Reports come in the order of execution, and before the program's next call of
 * the engine. The statements at the top level of the file are not reported.
 */
export interface Probe {
  /** What the probe needs. During a call into the program, it can only change to "nothing". */
  readonly wants: "nothing" | "identities" | "contents";
  /** Returns whether the next value of a site needs its `parts`. Default: no. */
  wantsParts?(site: number): boolean;
  /** Returns whether the next object of a site needs `read`. Default: no. */
  wantsReader?(site: number): boolean;
  /** Called before any report. */
  onOutline(outline: Outline): void;
  /** A function starts, or resumes after a `yield`. At a start, its parameters are written next. */
  onEnter(site: number): void;
  /** The innermost function returns, throws or yields. */
  onLeave(): void;
  /** A statement starts. */
  onStatement(site: number): void;
  /**
   * An expression has its value, after the expressions inside it. Callees, targets, functions and the
   * tests of cases are left out, but not the `object` and `key` inside them. So is an assignment
   * whose result nobody uses, and an inner link of an optional chain.
   */
  onValue(site: number, value: ProbedValue): void;
  /** A target or parameter has got a value. */
  onWrite(site: number, value: ProbedValue): void;
  /**
   * A deletion, or a built-in method such as `push` or `add`, has worked on a collection. `site` is
   * the `object` of that field or callee. For a call, this comes just before its own value.
   */
  onChange(site: number, collection: ProbedValue): void;
}
