import { useEffect, useSyncExternalStore } from 'react';
import { withChanges } from '../../../../src/client/outbox/outbox-change.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import type { Message } from '../../../../src/client/types.js';
import type { OpenSession } from '../../session/app.js';
import { useDeletions, useSession } from '../../session/session-context.js';
import { LiveMessages, type LiveMessage } from './live-messages.js';

export type ShownMessages = {
  readonly messages: readonly Message[];
  /** The message to which one of them replies. */
  readonly quoteOf: (message: Message) => LiveMessage;
};

const stores = new WeakMap<OpenSession['model'], LiveMessages>();

/**
 * Messages of one conversation as they are now, with the user's unconfirmed changes. `isLive`: false if the user is no
 * member, and gets no events. `withThreads`: also loads the numbers of their replies.
 */
export function useLiveMessages(
  listed: readonly Message[],
  { isLive, withThreads }: { readonly isLive: boolean; readonly withThreads: boolean },
): ShownMessages {
  const open = useSession();
  const { model, session } = open;
  const live = storeOf(open);
  const { fate } = useDeletions();
  useSyncExternalStore(live.subscribe, live.getSnapshot);
  const unconfirmed = useSyncExternalStore(model.subscribe, () => session.outbox.changes);
  const conversationId = listed[0]?.conversationId ?? '';
  // Stands for `listed`, which is a new array in each rendering.
  const seqs = listed.map(({ seq }) => seq).join();
  useEffect(() => {
    if (!isLive) return undefined;
    const releases = listed.map((message) => live.hold(message, message));
    for (const { replyTo: seq } of listed) if (seq) releases.push(live.hold({ conversationId, seq }));
    return () => releases.forEach((release) => release());
  }, [live, isLive, conversationId, seqs]);
  useEffect(() => {
    if (!isLive || !withThreads) return undefined;
    const roots = listed.flatMap(({ seq, threadSeq }) => (threadSeq ? [] : [seq]));
    const unknown = roots.filter((seq) => !model.threads.get(conversationId, seq));
    model.threads.want(conversationId, unknown);
    return model.threads.hold(() => roots.map((seq) => threadKey(conversationId, seq)));
  }, [model, isLive, withThreads, conversationId, seqs]);

  const current = listed.flatMap((one): Message | readonly Message[] => {
    const message = live.get(one) ?? one;
    const end = fate(conversationId, one.seq);
    if (message === 'unseen' || end === 'hidden') return [];
    // Deleted replies leave no trace.
    if (message.threadSeq && (message.deleted || end)) return [];
    return end === 'deleted' ? { ...message, deleted: true, text: '' } : message;
  });
  const changes = unconfirmed.flatMap(({ change, state, isStale }) =>
    isStale || state === 'refused' ? [] : [change],
  );
  return {
    messages: withChanges(current, changes),
    quoteOf: ({ replyTo: seq }) => (seq ? live.get({ conversationId, seq }) : undefined),
  };
}

/** All lists share one store, which ends with the session's model. */
function storeOf({ model, session, saved }: OpenSession): LiveMessages {
  const known = stores.get(model);
  if (known) return known;
  const live = new LiveMessages(async (request) => session.client.changes.get(request), saved.accountId);
  model.on((event) => live.apply(event));
  session.outbox.on((event) => {
    if (event.type === 'changeStored') live.confirm(event.changeEntry.change, event.message);
  });
  let wasConnected = true;
  model.subscribe(() => {
    const isConnected = model.getSnapshot().connection.state === 'connected';
    if (isConnected && !wasConnected) live.retry();
    wasConnected = isConnected;
  });
  stores.set(model, live);
  return live;
}
