import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Conversation } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';

/** Why the user can't write in a conversation or its threads, apart from a block. Undefined if the user can. */
export function barredText(conversation: Conversation | undefined): string | undefined {
  if (!conversation) return undefined;
  const { group, closed, title } = conversation;
  if (!group) return closed || title === '' ? t('conversation.accountDeleted') : undefined;
  if (isEncryptedDirect(conversation.id) && group.memberCount < 2) return t('encrypted.partnerLeft');
  if (rightsIn(group).post) return undefined;
  return group.readOnly ? t('conversation.readOnly') : t('conversation.onlyModerators');
}
