/**
 * Runs the script of npm's `browser-basedpyright`, which is written for a worker of its own. It uses
 * `self` as that worker's global scope.
 */
export type PyrightScript = (self: PyrightScope) => void;

/** The part of a worker's global scope that the script uses. */
interface PyrightScope extends EventTarget {
  /** The language server, which the script creates when it boots. */
  app?: PyrightServer;
  onmessage?(event: { readonly data: object }): void;
  postMessage(message: RpcMessage): void;
}

/** The internals of the server that `avoidNeedlessWork` replaces. */
interface PyrightServer {
  createBackgroundAnalysis(): unknown;
  createImportResolver(...values: unknown[]): { getStdlibModules(): Set<string> };
}

/** A request, response or notification of JSON-RPC. */
interface RpcMessage {
  readonly id?: number;
  readonly method?: string;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

const FOLDER = "/src";

/**
 * Programs need no annotations. Without them, an attribute that starts as None may be None
 * everywhere, so the rules about optional values would mark code that is right.
 */
const CONFIGURATION = {
  typeshedPath: "/typeshed",
  typeCheckingMode: "basic",
  reportOptionalCall: false,
  reportOptionalIterable: false,
  reportOptionalMemberAccess: false,
  reportOptionalOperand: false,
  reportOptionalSubscript: false,
  reportPossiblyUnbound: false,
  reportMissingModuleSource: false,
};

/** Returns the address by which the language server knows a file. */
export function locateModule(fileName: string): string {
  return `file://${FOLDER}/${fileName}`;
}

/** A client of basedpyright's language server, which runs in the same thread. */
export class Pyright {
  readonly #scope: PyrightScope;
  readonly #handlersById = new Map<number, (response: RpcMessage) => void>();
  readonly #openTexts = new Map<string, string>();
  #lastNumber = 0;

  /** @param fileNames the files that may be written. They can import each other. */
  static async start(
    script: PyrightScript,
    fileNames: readonly string[],
    pythonVersion = "3.14",
  ): Promise<Pyright> {
    const pyright = new Pyright(script);
    const files = Object.fromEntries(fileNames.map((name) => [`${FOLDER}/${name}`, ""]));
    files[`${FOLDER}/pyrightconfig.json`] = JSON.stringify({ ...CONFIGURATION, pythonVersion });
    await pyright.request("initialize", {
      processId: null,
      locale: "en",
      rootPath: FOLDER,
      capabilities: { textDocument: { diagnostic: { dynamicRegistration: true } } },
      initializationOptions: { files },
    });
    pyright.#send({ method: "initialized", params: {} });
    const settings = { basedpyright: { analysis: { autoImportCompletions: false } } };
    pyright.#send({ method: "workspace/didChangeConfiguration", params: { settings } });
    return pyright;
  }

  private constructor(script: PyrightScript) {
    const postMessage = (message: RpcMessage) => this.#receive(message);
    this.#scope = Object.assign(new EventTarget(), { postMessage });
    script(this.#scope);
    const data = { type: "browser/boot", mode: "foreground" };
    this.#scope.dispatchEvent(new MessageEvent("message", { data }));
    avoidNeedlessWork(this.#scope.app!);
  }

  write(fileName: string, text: string): void {
    const oldText = this.#openTexts.get(fileName);
    if (text === oldText) return;
    this.#openTexts.set(fileName, text);
    const textDocument = { uri: locateModule(fileName), version: ++this.#lastNumber };
    this.#send(
      oldText === undefined
        ? {
          method: "textDocument/didOpen",
          params: { textDocument: { ...textDocument, languageId: "python", text } },
        }
        : {
          method: "textDocument/didChange",
          params: { textDocument, contentChanges: [{ text }] },
        },
    );
  }

  /** Sends a request of the Language Server Protocol. */
  request<Result>(method: string, params: object): Promise<Result> {
    const id = ++this.#lastNumber;
    return new Promise((resolve, reject) => {
      this.#handlersById.set(
        id,
        ({ result, error }) => error ? reject(new Error(error.message)) : resolve(result as Result),
      );
      this.#send({ id, method, params });
    });
  }

  #send(message: RpcMessage & { readonly params?: object }): void {
    this.#scope.onmessage!({ data: { jsonrpc: "2.0", ...message } });
  }

  #receive(message: RpcMessage): void {
    const { id, method } = message;
    if (id === undefined) return;
    // The server's own requests only announce what it can do.
    if (method !== undefined) return this.#send({ id, result: null });
    this.#handlersById.get(id)?.(message);
    this.#handlersById.delete(id);
  }
}

/** Turns off two things for which the server has no setting. */
function avoidNeedlessWork(server: PyrightServer): void {
  // It would ask for a second worker, which loads the script and the library's types again.
  server.createBackgroundAnalysis = () => undefined;
  // The first completion would parse the whole standard library, to suggest imports.
  const createImportResolver = server.createImportResolver.bind(server);
  server.createImportResolver = (...values) =>
    Object.assign(createImportResolver(...values), { getStdlibModules: () => new Set<string>() });
}
