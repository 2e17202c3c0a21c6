import { dateHeaders } from '../../wire/date-headers.js';
import type { ServerContext } from '../../rpc/request-context.js';

/** Keeps clients from learning a wrong time from this machine. `set`: adds a header to the response. */
export function correctDate(
  { correctedDate }: ServerContext,
  set: (name: string, value: string) => unknown,
): void {
  if (correctedDate !== undefined) for (const name of dateHeaders) set(name, correctedDate);
}
