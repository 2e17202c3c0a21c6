import { t } from '../../model/i18n/client-messages.js';
import type { Readers } from '../types.js';
import { printable } from './printable.js';

/** Shown to the members of a group with required read receipts. */
export function receiptsNote(): string {
  return t('readers.receiptsNote');
}

/** Describes who has read a message, for a terminal. */
export function readersText(
  { members, count, withheld }: Readers,
  nameOf: (username: string) => string = (username) => username,
): string {
  if (withheld) return "Read receipts aren't available for this message, or you've turned yours off.";
  if (count === 0) return 'No read receipts yet.';
  const names = members.map(({ username }) => printable(nameOf(username)));
  const more = count - members.length;
  return [...names, ...(more > 0 ? [`and ${more} more`] : [])].join(', ');
}
