import { groupEventText, joinedOrLeftText } from '../../../../src/client/display-text/group-event-text.js';
import { withNames, type NameOf } from '../../../../src/client/display-text/people-text.js';
import type { GroupEvent, Member, Message } from '../../../../src/client/types.js';

type Sentence = {
  readonly key: string;
  readonly message: Message;
  readonly event: GroupEvent;
  readonly people: readonly Member[];
};

/**
 * Sentences about events in a group, with the people who caused them. Equal events by several people, or by
 * one person for several others, share a sentence. What happened to one person stays in order.
 */
export function eventTexts(
  messages: readonly Message[],
  accountId: string,
  nameOf: NameOf = ({ username }) => username,
): readonly string[] {
  // Of equal events that concern the same person, only the last one counts.
  const all = new Map<string, Sentence>();
  for (const message of messages.map((one) => withNames(one, nameOf))) {
    const { event, senderId } = message;
    if (!event) continue;
    const alone = event.kind === 'joined' || event.kind === 'left';
    const key = alone ? event.kind : `${event.kind} ${event.role} ${senderId}`;
    const concerned = alone ? [senderOf(message)] : event.members;
    for (const people of concerned.length === 0 ? [[]] : concerned.map((one) => [one])) {
      const id = `${key} ${people[0]?.accountId}`;
      all.delete(id);
      all.set(id, { key, message, event, people });
    }
  }
  return joined([...all.values()]).map(({ message, event, people }) => {
    if (event.kind === 'joined' || event.kind === 'left') {
      return joinedOrLeftText(event.kind, people, accountId);
    }
    return groupEventText(message, { ...event, members: people }, accountId);
  });
}

/** Adds people to an earlier sentence with the same key, unless a later one is about them. */
function joined(all: readonly Sentence[]): readonly Sentence[] {
  const sentences: Sentence[] = [];
  for (const one of all) {
    const index = sentences.findLastIndex(({ key }) => key === one.key);
    const same = sentences[index];
    const isAbout = ({ people }: Sentence) =>
      people.some(({ accountId }) => accountId === one.people[0]?.accountId);
    if (!same || sentences.slice(index + 1).some(isAbout)) sentences.push(one);
    else sentences[index] = { ...same, people: [...same.people, ...one.people] };
  }
  return sentences;
}

/** The sentence for a single event. */
export function eventText(message: Message, accountId: string, nameOf?: NameOf): string {
  return eventTexts([message], accountId, nameOf).join();
}

/** The people whom these events name, and who still have an account. */
export function peopleInEvents(messages: readonly Message[]): readonly Member[] {
  const all = messages.flatMap((message) => [senderOf(message), ...(message.event?.members ?? [])]);
  return all.filter(({ username, deleted }) => username !== '' && !deleted);
}

function senderOf({ senderId: accountId, sender: username, senderDeleted: deleted }: Message): Member {
  return { accountId, username, deleted };
}
