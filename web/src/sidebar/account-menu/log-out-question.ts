import type { Outbox } from '../../../../src/client/outbox.js';
import { isLastDevice } from '../../encryption/last-device.js';

/**
 * Whether messages or changes wait, or the user's last encryption keys would be deleted.
 * A change looks saved at once, so it gets a second to reach a server.
 */
export async function needsLogOutQuestion(
  outbox: Pick<Outbox, 'entries' | 'changes' | 'finish'>,
): Promise<boolean> {
  if (outbox.changes.length > 0) await outbox.finish(1_000);
  return isLastDevice() || hasUnsent(outbox);
}

export function hasUnsent(outbox: Pick<Outbox, 'entries' | 'changes'>): boolean {
  return [...outbox.entries, ...outbox.changes].some(({ state }) => state !== 'refused');
}
