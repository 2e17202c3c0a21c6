import { expect, it } from 'vitest';
import { t } from '../../i18n/translate.js';
import { shortDate } from '../../ui/time/times.js';
import { noMessages } from './message-search.js';
import { missingNote } from './missing-note.js';
import type { ShownSearch } from './use-message-search.js';

const search = { ...noMessages, answered: true, loadMore: () => undefined };

it.each<[string | undefined, Partial<ShownSearch>, boolean]>([
  [undefined, {}, false],
  [t('search.offline'), { answered: false }, true],
  // What was found before the connection broke is complete.
  [undefined, {}, true],
  ['A problem.', { problem: 'A problem.' }, false],
  [t('search.preparing', { day: shortDate(1_700_000_000_000) }), { missingBefore: 1_700_000_000_000 }, false],
  [t('search.undecrypted'), { hasUndecrypted: true }, false],
  // More of them follow when scrolling.
  [undefined, { missingBefore: 1_700_000_000_000, hasMore: true }, false],
  [t('search.tookTooLong'), { isCut: true }, false],
])('says why messages may be missing: %s', (expected, state, isOffline) => {
  expect(missingNote({ ...search, ...state }, isOffline)).toBe(expected);
});
