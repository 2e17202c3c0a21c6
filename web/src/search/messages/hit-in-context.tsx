import { useCallback, useEffect, useState } from 'react';
import type { Conversation, Message, SearchHit } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { previewOf, writerOf } from '../../model/messages/preview.js';
import { UrgentBadge } from '../../model/messages/urgent-badge.js';
import { formatRoute } from '../../navigation/route.js';
import type { Route } from '../../navigation/route.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { exactTime } from '../../ui/time/times.js';
import styles from './hit-in-context.module.css';
import { shownExcerpt } from './message-result.js';
import result from './message-result.module.css';

/** Where neighbours are looked for. Events and other threads can stand in between. */
const offsets = [-4, -3, -2, -1, 1, 2, 3, 4];

type HitInContextProps = {
  readonly hit: SearchHit;
  /** Undefined until it is loaded. */
  readonly conversation: Conversation | undefined;
  readonly route: Route;
  readonly onChosen: () => void;
};

/** A message that was found, with its conversation and the messages before and after it. */
export function HitInContext({ hit, conversation, route, onChosen }: HitInContextProps) {
  const { accountId } = useSession().saved;
  const { nameOf } = usePeople();
  const { message } = hit;
  const near = useNeighbours(message);
  const where = conversation && (conversation.group ? conversation.title : nameOf(conversation.title));
  const sender = (one: Message) => (
    <bdi className={styles.sender}>{writerOf(one, accountId, true, nameOf)}</bdi>
  );
  const neighbour = (one: Message | undefined) =>
    one && (
      <span className={styles.neighbour}>
        {sender(one)} <UrgentBadge message={one} brief />
        <bdi>{previewOf(one, accountId, nameOf)}</bdi>
      </span>
    );
  const { parts } = shownExcerpt(hit, accountId);
  return (
    <a href={formatRoute(route)} className={styles.hit} onClick={onChosen}>
      <span className={result.top}>
        <span className={result.where}>{where === '' ? t('common.deletedAccount') : (where ?? '…')}</span>
        {message.threadSeq !== undefined && <span className={result.time}>{t('list.inThread')}</span>}
        <time className={result.time} dateTime={new Date(message.createTime).toISOString()}>
          {exactTime(message.createTime)}
        </time>
      </span>
      {neighbour(near.findLast(({ seq }) => seq < message.seq))}
      <span>
        {sender(message)} <UrgentBadge message={message} />
        <bdi>{parts.map(({ text, found }, at) => (found ? <mark key={at}>{text}</mark> : text))}</bdi>
      </span>
      {neighbour(near.find(({ seq }) => seq > message.seq))}
    </a>
  );
}

/** Nearby messages of the same thread, or outside threads, oldest first. Empty if they cannot be loaded. */
function useNeighbours({ conversationId, seq, threadSeq }: Message): readonly Message[] {
  const { model, session } = useSession();
  const [changes, setChanges] = useState(0);
  useEffect(
    () =>
      model.on((event) => {
        const isNear = (id: string, seqs: readonly number[]) =>
          id === conversationId && seqs.some((one) => one === threadSeq || offsets.includes(one - seq));
        if (
          (event.type === 'messageDeleted' && isNear(event.conversationId, event.seqs)) ||
          (event.type === 'messageChanged' && isNear(event.message.conversationId, [event.message.seq]))
        )
          setChanges((count) => count + 1);
      }),
    [model, conversationId, seq, threadSeq],
  );
  const load = useCallback(
    async (signal: AbortSignal) => {
      const seqs = [...new Set([threadSeq ?? 0, ...offsets.map((offset) => seq + offset)])].filter(
        (one) => one > 0,
      );
      return session.client.changes.get({ conversationId, seqs }, { signal });
    },
    [session, conversationId, seq, threadSeq, changes],
  );
  return (useLoaded(load).value ?? [])
    .filter((one) => !one.event && !one.deleted && !model.blocked.has(one.senderId))
    .filter((one) => one.threadSeq === threadSeq || one.seq === threadSeq)
    .sort((a, b) => a.seq - b.seq);
}
