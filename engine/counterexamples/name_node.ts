import type { NodeId, Trace } from "../types.ts";

/**
 * Returns a node's name for readers: "Worker n3", or "n3" if the nodes of the run have no roles.
 * The name always ends with the id, since programs, fields and messages contain only that.
 */
export function nameNode(trace: Pick<Trace, "roles">, id: NodeId): string {
  const role = findRole(trace, id);
  return role === undefined ? id : `${role} ${id}`;
}

/** Returns a node's role in the task, such as "Worker". */
export function findRole({ roles }: Pick<Trace, "roles">, id: NodeId): string | undefined {
  return roles && (Object.hasOwn(roles, id) ? roles[id] : roles.others);
}

/** Joins names: "n1, n2 and n3". */
export function joinNames(names: readonly string[]): string {
  return joinWith("and", names);
}

/** Returns "n1, n2 or n3". */
export function nameAnyOf(names: readonly string[]): string {
  return joinWith("or", names);
}

function joinWith(conjunction: string, names: readonly string[]): string {
  return names.length < 2
    ? names.join()
    : `${names.slice(0, -1).join(", ")} ${conjunction} ${names.at(-1)}`;
}
