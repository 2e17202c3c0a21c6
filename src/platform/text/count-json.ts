/** Of a request in JSON. No valid one has this many, and parsing blocks the node. */
export const maxRequestValues = 100_000;

export type JsonCounts = {
  /** All nested values. An empty object or array counts as having one. */
  readonly values: number;
  readonly objects: number;
  /** Levels of nesting. */
  readonly depth: number;
};

/** Tells what parsing would cost, without allocating. The text need not be valid. */
export function countJson(json: string): JsonCounts {
  let values = 0;
  let objects = 0;
  let depth = 0;
  for (let at = 0, level = 0, isInText = false; at < json.length; at += 1) {
    const sign = json[at];
    if (sign === '\\') at += 1;
    else if (sign === '"') isInText = !isInText;
    else if (!isInText && (sign === ',' || sign === '[' || sign === '{')) {
      values += 1;
      if (sign === '{') objects += 1;
      if (sign !== ',') depth = Math.max(depth, (level += 1));
    } else if (!isInText && (sign === ']' || sign === '}')) level -= 1;
  }
  return { values, objects, depth };
}
