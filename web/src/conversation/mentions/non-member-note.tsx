import { useEffect, useState } from 'react';
import { profileOf } from '../../../../src/client/people.js';
import type { Conversation, Message } from '../../../../src/client/types.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import styles from './non-member-note.module.css';
import { mentionedNonMembers } from './mentioned-non-members.js';

const TeamNote = lazy(async () => (await import('./team-note.js')).TeamNote);

type NonMemberNoteProps = {
  readonly conversation: Conversation;
  /** The newest message. */
  readonly message: Message | undefined;
};

/** Maximum number of accounts to look up. */
const most = 5;

/** Tells the author if a message mentions people who are not in the group, and offers to add them. */
export function NonMemberNote({ conversation, message }: NonMemberNoteProps) {
  const { accountId } = useSession().saved;
  const names = mentionedNonMembers(message, conversation, accountId);
  return (
    <>
      {names.length > 0 && <Offer conversationId={conversation.id} names={names} />}
      {message?.senderId === accountId &&
        !message.deleted &&
        message.teams?.map((team) => (
          <LazyBoundary key={`${message.seq} ${team.name}`}>
            <TeamNote conversation={conversation} team={team} />
          </LazyBoundary>
        ))}
    </>
  );
}

type OfferProps = { readonly conversationId: string; readonly names: readonly string[] };

function Offer({ conversationId, names }: OfferProps) {
  const { client } = useSession().session;
  const known = usePeople();
  const [people, setPeople] = useState<readonly string[]>([]);
  const { busy, problem, run } = useAction();
  const wanted = names.slice(0, most).join(' ');
  useEffect(() => {
    const stop = new AbortController();
    const find = async () => {
      const asked = wanted
        .split(' ')
        .map((pattern) => client.listAccounts({ pattern }, { signal: stop.signal }));
      const pages = await Promise.all(asked);
      const found = pages.flatMap(({ items }) => items.map(profileOf));
      known.learn(found);
      setPeople(found.map(({ username }) => username));
    };
    // Ignore errors, because this is only an offer.
    find().catch(() => undefined);
    return () => stop.abort();
  }, [client, known, wanted]);
  if (people.length === 0) return null;
  const add = async () => {
    if (await run(() => client.groups.addMembers({ conversationId, usernames: people }))) setPeople([]);
  };
  return (
    <div className={styles.note} role="status">
      <p>
        {problem === ''
          ? t('messages.outsiders', {
              names: people.map((name) => known.nameOf(name)).join(', '),
              count: people.length,
            })
          : problem}
      </p>
      <Button busy={busy} onClick={() => void add()}>
        {people.length === 1
          ? t('messages.addThis', { name: known.nameOf(people[0] ?? '') })
          : t('messages.addThem')}
      </Button>
    </div>
  );
}
