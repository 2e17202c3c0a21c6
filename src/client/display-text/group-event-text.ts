// A sentence about an event has two lists of people: who caused it, and whom it concerns. Languages inflect by both, so
// the messages also get what kind of list each is. locales/context.json explains these arguments to translators.
import { isEncryptedDirect } from '../../model/content/encryption.js';
import { t } from '../../model/i18n/client-messages.js';
import type { GroupEvent, Member, Message } from '../types.js';
import { namedCount, namesText } from './people-text.js';

type PersonKind = 'you' | 'deleted' | 'administrator' | 'named';
type Position = 'first' | 'middle' | 'last';
type PeopleList = {
  readonly text: string;
  readonly kind: PersonKind | 'none' | 'several' | 'withYou';
  readonly yourPosition: Position | 'none';
};

/** Describes an event in a group, for example `ana added ben and cleo`. The account `readerId` is called `you`. */
export function groupEventText(
  { conversationId, senderId: accountId, sender: username, senderDeleted: deleted }: Message,
  { kind, members, text, role = 'member' }: GroupEvent,
  readerId?: string,
): string {
  // An event without a sender was caused by an administrator of the service.
  const who =
    accountId === '' ? administrator() : listOf([{ accountId, username, deleted }], 'subject', readerId);
  if (kind === 'created' && isEncryptedDirect(conversationId))
    return t('encryption.directStarted', { who: who.text, actor: who.kind });
  const whom = listOf(members, kind === 'created' ? 'with' : kind === 'role' ? 'role' : 'object', readerId);
  return t(kind === 'topic' && text === '' ? 'events.topicRemoved' : `events.${kind}`, {
    who: who.text,
    actor: who.kind,
    names: whom.text,
    target: whom.kind,
    yourPosition: whom.yourPosition,
    title: text,
    topic: text,
    role,
  });
}

/** One sentence for several people, for example `ana and ben joined`. */
export function joinedOrLeftText(
  kind: 'joined' | 'left',
  people: readonly Member[],
  readerId: string,
): string {
  const { text: who, kind: actor, yourPosition } = listOf(people, 'subject', readerId);
  return t(`events.${kind}`, { who, actor, target: 'none', yourPosition });
}

function administrator(): PeopleList {
  const text = t('eventPeople.administrator', { place: 'start', position: 'first' });
  return { text, kind: 'administrator', yourPosition: 'none' };
}

function listOf(
  people: readonly Member[],
  place: 'subject' | 'with' | 'object' | 'role',
  readerId: string | undefined,
): PeopleList {
  const kinds = people.map((person) => kindOf(person, readerId));
  const positionOf = (index: number): Position =>
    index === 0 ? 'first' : index === people.length - 1 ? 'last' : 'middle';
  const names = people.map(({ username }, index) => {
    if (kinds[index] === 'named') return username;
    return t(kinds[index] === 'you' ? 'eventPeople.you' : 'eventPeople.deletedAccount', {
      place: place === 'subject' && index === 0 ? 'start' : place,
      position: positionOf(index),
    });
  });
  const text = namesText(names);
  if (people.length < 2) return { text, kind: kinds[0] ?? 'none', yourPosition: 'none' };
  const you = kinds.slice(0, namedCount(people.length)).indexOf('you');
  if (you < 0) return { text, kind: 'several', yourPosition: 'none' };
  return { text, kind: 'withYou', yourPosition: positionOf(you) };
}

function kindOf({ accountId, username, deleted }: Member, readerId: string | undefined): PersonKind {
  if (deleted) return 'deleted';
  if (readerId !== undefined && accountId === readerId) return 'you';
  return username === '' ? 'deleted' : 'named';
}
