import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export type Cable = Awaited<ReturnType<typeof startCable>>;

/** Forwards the connections of one process to its database, so that a test can watch and break them. */
export async function startCable(database: { readonly url: string }) {
  const links = new Set<{ near: Socket; far: Socket; isSilent: boolean }>();
  let trap: { statements: number; spring(): void } | undefined;
  let bytesMax = Infinity;
  const server = createServer((near) => {
    const far = connect(Number(new URL(database.url).port), "127.0.0.1");
    const link = { near, far, isSilent: false };
    links.add(link);
    let isInTransaction = false;
    near.on("data", (bytes: Buffer) => {
      if (bytes.includes("commit\0") || bytes.includes("rollback\0")) isInTransaction = false;
      if (!link.isSilent) far.write(bytes.subarray(0, bytesMax));
      if (bytes.length > bytesMax) link.isSilent = true;
      if (isInTransaction && trap !== undefined && --trap.statements === 0) trap.spring();
      if (bytes.includes("pg_advisory_xact_lock")) isInTransaction = true;
    });
    far.on("data", (bytes: Buffer) => link.isSilent || near.write(bytes));
    for (const [one, other] of [[near, far], [far, near]]) {
      one.setNoDelay();
      one.on("error", () => {});
      one.on("close", () => link.isSilent || (other.end(), links.delete(link)));
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const cut = () => {
    for (const { near, far } of links) [near, far].forEach((socket) => socket.destroy());
    links.clear();
  };
  return {
    url: `postgres://truthlab@127.0.0.1:${(server.address() as AddressInfo).port}/postgres`,
    /** Closes all connections. */
    cut,
    /** Drops all further data of the open connections. Neither side learns of it. */
    silence: () => links.forEach((link) => link.isSilent = true),
    /** Lets a connection fall silent in the middle of any statement that is longer. */
    silenceBeyond: (bytes: number) => void (bytesMax = bytes),
    /** Calls `spring` once, when the process has sent so many statements with the writers' lock. */
    setTrap: (statements: number, spring: () => void) => void (trap = { statements, spring }),
    [Symbol.dispose]() {
      cut();
      server.close();
    },
  };
}
