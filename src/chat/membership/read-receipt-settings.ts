import type { ReadReceipts } from '../context/types.js';
import type { GroupRecord } from '../tables/group-tables.js';

// Whether a group shows who has read its messages. A change of the setting applies only to later messages.

type Shown = Pick<GroupRecord, 'readersFrom' | 'allReadersFrom'>;

export const noReaders: Shown = { readersFrom: 0, allReadersFrom: 0 };

export function receiptsOf({ readersFrom, allReadersFrom }: Shown): ReadReceipts {
  if (allReadersFrom > 0) return 'required';
  return readersFrom > 0 ? 'optional' : 'off';
}

/** The setting as members see it. Empty for `off`. */
export function shownReceipts(group: Shown): { readonly readReceipts?: ReadReceipts } {
  const readReceipts = receiptsOf(group);
  return readReceipts === 'off' ? {} : { readReceipts };
}

/** The fields to store after a change of the setting. `next`: number of the next message. */
export function readersOf({ readersFrom }: Shown, receipts: ReadReceipts, next: number): Shown {
  if (receipts === 'off') return noReaders;
  return { readersFrom: readersFrom || next, allReadersFrom: receipts === 'required' ? next : 0 };
}

/** The setting that applies to a message. */
export function receiptsFor({ readersFrom, allReadersFrom }: Shown, seq: number): ReadReceipts {
  if (readersFrom === 0 || seq < readersFrom) return 'off';
  return allReadersFrom > 0 && seq >= allReadersFrom ? 'required' : 'optional';
}
