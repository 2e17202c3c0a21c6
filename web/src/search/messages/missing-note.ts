import { shortDate } from '../../ui/time/times.js';
import type { ShownSearch } from './use-message-search.js';
import { t } from '../../i18n/translate.js';

/** Why there may be more messages than are shown. */
export function missingNote(search: ShownSearch, isOffline: boolean): string | undefined {
  const { hits, hasMore, problem, isCut, missingBefore, answered } = search;
  if (isOffline && (!answered || problem !== '')) {
    return t('search.offline');
  }
  if (problem !== '') return problem;
  if (hasMore && !isCut) return undefined;
  if (search.hasUndecrypted) return t('search.undecrypted');
  if (missingBefore > 0) {
    const day = shortDate(missingBefore);
    return t('search.preparing', { day });
  }
  if (!isCut) return undefined;
  return hits.length > 0 ? t('search.mayBeMore') : t('search.tookTooLong');
}
