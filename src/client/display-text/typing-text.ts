import { t } from '../../model/i18n/client-messages.js';
import { namesText } from './people-text.js';

/** Describes who is typing, for example `Ben and Cleo are typing…`. Empty for nobody. */
export function typingText(names: readonly string[]): string {
  if (names.length === 0) return '';
  const who = names.length > 2 ? t('writing.people', { count: names.length }) : namesText(names);
  return names.length > 1 ? t('writing.areWriting', { who }) : t('writing.isWriting', { who });
}
