/** Reads the type of a message or command, whichever field a program keeps it in. */

const TYPE_FIELDS = ["type", "kind", "op"];

/** Separates the type of a message from its other fields. A message need not have a type. */
export function splitMessage(message: unknown): { type?: string; content: unknown } {
  const typeField = findTypeField(message);
  if (typeField === undefined) return { content: message };
  const { [typeField]: type, ...content } = Object(message);
  return { type, content };
}

/** Returns the type of a message or command: the one that it names, or else its JSON type. */
export function findType(data: unknown): string {
  const typeField = findTypeField(data);
  return typeField === undefined ? typeof data : Object(data)[typeField];
}

function findTypeField(data: unknown): string | undefined {
  return TYPE_FIELDS.find((name) => typeof Object(data)[name] === "string");
}
