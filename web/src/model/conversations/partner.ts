import type { FilePlace } from '../../../../src/client/files/file-transfer.js';
import type { People } from '../../../../src/client/people.js';
import { asDirect } from '../../../../src/client/rules/conversation-names.js';
import type { Conversation, Target } from '../../../../src/client/types.js';
import { groupName } from './group-chat.js';
import { groupPicture } from './group-picture.js';
import { t } from '../../i18n/translate.js';

/** The person or group that the user writes to. */
export type Partner = {
  /** Empty if the account was deleted, or if the name is unknown. */
  readonly name: string;
  /** Only for people. */
  readonly username?: string;
  readonly kind: 'person' | 'self' | 'group' | 'deleted' | 'unknown';
  /** Only for groups that have one. */
  readonly picture?: FilePlace | undefined;
  /** The user blocks this person. */
  readonly blocked?: boolean;
};

/** `me`: the user's own username. */
export function partnerOf(
  stored: Conversation | undefined,
  { username, group }: Target,
  me: string,
  people: People,
): Partner {
  const conversation = stored && asDirect(stored, me);
  if (conversation?.group) {
    return { name: groupName(conversation, me, people), kind: 'group', picture: groupPicture(conversation) };
  }
  const found = conversation ? conversation.title : (username ?? '');
  if (found === '')
    return { name: found, kind: conversation ? 'deleted' : group === undefined ? 'unknown' : 'group' };
  const name = people.plainName(found);
  return { name, username: found, kind: found.toLowerCase() === me.toLowerCase() ? 'self' : 'person' };
}

/** The name to show. */
export function shownName({ name, kind }: Partner): string {
  return kind === 'deleted' ? t('common.deletedAccount') : name;
}
