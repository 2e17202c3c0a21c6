import { Code } from '@connectrpc/connect';
import { ClientError } from '../client-error.js';

const unknownMethod = new Set(['METHOD_UNKNOWN', 'UNIMPLEMENTED']);

/** The reasons of `isUnsupported`. */
export const unsupported = new Set([...unknownMethod, 'UPGRADE_UNFINISHED']);

/** Whether the server is too old to have the method. */
export function isUnknownMethod(error: unknown): boolean {
  return error instanceof ClientError && unknownMethod.has(error.reason);
}

/** Whether the server, or another node of its cluster, is too old for the request. */
export function isUnsupported(error: unknown): boolean {
  return error instanceof ClientError && unsupported.has(error.reason);
}

/** The error for a part of a request that an older server has ignored. `what` is in the plural, such as "cron lines". */
export function serverTooOldFor(what: string): ClientError {
  const message = `This server is too old for ${what}. Upgrade it first.`;
  return new ClientError(Code.Unimplemented, 'UNIMPLEMENTED', message);
}

/** The response, or undefined after an error for which the caller has a fallback. */
export async function unless<T>(
  hasFallback: (error: unknown) => boolean,
  response: Promise<T>,
): Promise<T | undefined> {
  try {
    return await response;
  } catch (error) {
    if (hasFallback(error)) return undefined;
    throw error;
  }
}
