import type { Rewind } from '../model/rewind.js';

/**
 * The headers with which a client names its login and the newest generation that it has seen. Browsers send `accept`
 * without asking the server first.
 */
export function requestHeaders(generation: number, token: string | undefined): Record<string, string> {
  return {
    accept: `*/*; holdfast-generation=${generation}`,
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  };
}

/** Undefined if the header names none. */
export function generationIn(accept: string | null | undefined): number | undefined {
  const [, digits] = /; ?holdfast-generation=(\d{1,15})(?:$|[ ,;])/.exec(accept ?? '') ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/** The metadata of HISTORY_REWOUND. */
export function encodeRewind({ generation, keptUntil, reopenedAt }: Rewind): Record<string, string> {
  return { generation: `${generation}`, keptUntil: `${keptUntil}`, reopenedAt: `${reopenedAt}` };
}

/** Undefined if a field is missing or no number. */
export function decodeRewind(fields: Readonly<Record<string, unknown>>): Rewind | undefined {
  const rewind = {
    generation: Number(fields.generation),
    keptUntil: Number(fields.keptUntil),
    reopenedAt: Number(fields.reopenedAt),
  };
  return Object.values(rewind).every(Number.isFinite) ? rewind : undefined;
}
