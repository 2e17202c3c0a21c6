import { reaches } from '../context/reach.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Accesses } from '../membership/access.js';
import { readEntryPages } from '../membership/conversation-entries.js';
import { readOwnDirects } from '../membership/own-directs.js';
import { readOwnGroups } from '../membership/own-groups.js';
import { tables } from '../tables/tables.js';
import type { Feed } from './feed.js';
import type { Subscriber } from './subscriber.js';

// Finds what a subscriber has missed.

type Dependencies = { readonly context: ChatContext; readonly feed: Feed; readonly accesses: Accesses };

/** Registers the subscriber for the changes of all its conversations. */
export async function joinAll({ context, feed }: Dependencies, subscriber: Subscriber): Promise<void> {
  const { accountId } = subscriber.caller;
  if (subscriber.starts.direct !== undefined) {
    for await (const { ids } of readEntryPages(context.store, tables.entry.range(accountId))) {
      for (const id of ids) feed.join(id, subscriber);
    }
  }
  if (!subscriber.groups) return;
  for await (const { ids } of readEntryPages(context.store, tables.groupEntry.range(accountId))) {
    // Deliver nothing yet: `readOwn` checks next whether the account is still a member.
    for (const id of ids) feed.join(id, subscriber, { revision: 0, readable: [] });
  }
}

/** The user's conversations with the revision of the last change in each, as of `revision` or later. */
export async function readOwn({ context, feed, accesses }: Dependencies, subscriber: Subscriber) {
  const { accountId } = subscriber.caller;
  const found: { readonly id: string; readonly newest: number }[] = [];
  let since: number | undefined;
  if (subscriber.starts.direct !== undefined) {
    const { conversations, revision } = await readOwnDirects(context.store, accountId);
    since = revision;
    for (const { id, state, revision: entry } of conversations) {
      found.push({ id, newest: Math.max(state.info.revision, state.head.revision, entry) });
    }
  }
  if (subscriber.groups) {
    const { groups, former, revision } = await readOwnGroups(context.store, accesses, accountId);
    since ??= revision;
    for (const { id, access, revision: entry } of groups) {
      const { memberRevision, readable, member } = access;
      feed.join(id, subscriber, {
        revision: memberRevision,
        readable,
        number: member.number,
        moderates: member.role !== 'member',
      });
      found.push({ id, newest: Math.max(access.memberRevision, access.headRevision, entry) });
    }
    for (const { id, revision: left } of former) {
      feed.leave(id, subscriber, revision);
      found.push({ id, newest: left });
    }
  }
  return { conversations: found.filter(({ id }) => reaches(subscriber.caller, id)), revision: since ?? 0 };
}
