import { t } from '../../model/i18n/client-messages.js';
import type { Member, MemberRole, Message } from '../types.js';

export { botMark, isBot, unmarked } from '../../model/bots.js';

// Names people in sentences.

/** A person, as conversations, messages and groups refer to one. */
export type Person = Pick<Member, 'accountId' | 'username'>;
export type NameOf = (person: Person) => string;

/** Replaces the usernames in a message by display names, for use in sentences. */
export function withNames(message: Message, nameOf: NameOf): Message {
  const { senderId: accountId, sender: username, event } = message;
  const named = (member: Member) => (member.deleted ? member : { ...member, username: nameOf(member) });
  return {
    ...message,
    sender: message.senderDeleted ? username : nameOf({ accountId, username }),
    ...(event && { event: { ...event, members: event.members.map(named) } }),
  };
}

export const roleTexts: Readonly<Record<MemberRole, string>> = {
  owner: 'an owner',
  moderator: 'a moderator',
  member: 'a member',
};

export function memberText({ username, deleted }: Pick<Member, 'username' | 'deleted'>): string {
  return deleted || username === '' ? t('people.deletedAccount') : username;
}

export function senderText({
  senderId,
  sender,
  senderDeleted,
}: Pick<Message, 'senderId' | 'sender' | 'senderDeleted'>): string {
  // An event without a sender was caused by an administrator of the service.
  if (senderId === '') return t('people.administrator');
  return memberText({ username: sender, deleted: senderDeleted });
}

/** For example `1 member`. */
export function membersText(count: number): string {
  return t('people.members', { count });
}

const maxNames = 10;

/** How many of `count` people `namesText` names. */
export function namedCount(count: number, max = maxNames): number {
  return count > max ? max - 1 : count;
}

/** For example `ben, cleo and 9 others`. Names beyond `most` are only counted. */
export function namesText(names: readonly string[], most = maxNames): string {
  const shown = names.slice(0, namedCount(names.length, most));
  const others = names.length - shown.length;
  const all = others > 0 ? [...shown, t('people.others', { count: others })] : shown;
  const last = all.at(-1) ?? '';
  return all.length < 2 ? last : t('people.and', { names: all.slice(0, -1).join(', '), last });
}
