import { useEffect, useMemo, useState } from 'react';
import { withoutExpired } from '../../../src/client/offline-copy/conversation-copy.js';
import type { ConversationCopy } from '../../../src/client/offline-copy/conversation-copy.js';
import { readCheckpoint, readCopy } from '../../../src/client/offline-copy/copy-store.js';
import { withChanges } from '../../../src/client/outbox/outbox-change.js';
import type { TimelineSnapshot } from '../../../src/client/timeline.js';
import type { Message, Time } from '../../../src/client/types.js';
import { isInConversation } from '../../../src/model/threads.js';
import { useTrouble } from '../connection/connection-line.js';
import { useSession } from '../session/session-context.js';
import { copyStoreOf, isCopyOn, onCopyChange } from './page-copy.js';

type DatedCopy = ConversationCopy & { readonly time: Time | undefined };

export type OfflineView = {
  /** What to show: the timeline's snapshot, or one with the messages of the copy. */
  readonly snapshot: TimelineSnapshot;
  readonly isCopy: boolean;
  /** No server confirms what is shown. */
  readonly isOffline: boolean;
  readonly pins: readonly Message[] | undefined;
  /** When it was last known to be current. */
  readonly time: Time | undefined;
};

/** Stands in for the servers with the offline copy of a conversation. The timeline never gets these messages. */
export function useOfflineCopy(live: TimelineSnapshot, id: string | undefined): OfflineView {
  const { model } = useSession();
  const isCutOff = useTrouble() !== undefined;
  const [stored, setStored] = useState<DatedCopy>();
  // After an outage, the copy stays until the messages are loaded.
  const isWaiting = live.problem?.worthRepeating === true || (live.loading && stored !== undefined);
  const isOffline = !live.left && (isCutOff || (live.messages.length === 0 && isWaiting));
  useCopyReader(isOffline ? id : undefined, setStored);
  const copy = isOffline ? stored : undefined;
  // After a reload, the model's own cache can be the older one.
  const isUnsynced = model.syncTime === undefined;
  const snapshot = useMemo(() => (copy ? withCopy(live, copy, isUnsynced) : live), [live, copy, isUnsynced]);
  const isCopy = snapshot !== live;
  return {
    snapshot,
    isCopy,
    isOffline,
    pins: copy?.pins,
    time: isCopy || isUnsynced ? copy?.time : model.syncTime,
  };
}

function useCopyReader(id: string | undefined, onRead: (copy: DatedCopy | undefined) => void): void {
  const { accountId } = useSession().saved;
  useEffect(() => {
    if (id === undefined || !isCopyOn()) return;
    const store = copyStoreOf(accountId);
    let reads = 0;
    const read = async (): Promise<void> => {
      const turn = (reads += 1);
      const [checkpoint, copy] = await Promise.all([readCheckpoint(store), readCopy(store, id)]).catch(
        () => [],
      );
      if (turn === reads) onRead(copy && { ...withoutExpired(copy, Date.now()), time: checkpoint?.time });
    };
    void read();
    const unlisten = onCopyChange(() => void read());
    return () => {
      reads += 1;
      unlisten();
      onRead(undefined);
    };
  }, [id, accountId, onRead]);
}

function withCopy(live: TimelineSnapshot, copy: ConversationCopy, isUnsynced: boolean): TimelineSnapshot {
  const { messages: all = [], pins = [] } = copy;
  const newest = live.messages.at(-1)?.seq;
  const isNewer = all.some((one) => !one.deleted && isInConversation(one) && one.seq > (newest ?? 0));
  if (newest !== undefined && !(isUnsynced && isNewer && !live.hasNewer)) return live;
  const conversation = live.conversation ?? copy.conversation;
  if (all.length === 0) return { ...live, conversation };
  // Threads can't be loaded, so their replies stand in the conversation.
  const flat = all.flatMap(({ threadSeq, alsoToGroup: _, ...one }) => (threadSeq && one.deleted ? [] : one));
  const changes = live.changes?.flatMap(({ state, change }) => (state === 'refused' ? [] : change));
  const messages = withChanges(flat, changes ?? []);
  const sent = new Set(messages.map(({ clientMessageId }) => clientMessageId));
  return {
    ...live,
    conversation,
    messages,
    pending: live.pending.filter(({ clientMessageId }) => !sent.has(clientMessageId)),
    quotes: new Map([...pins, ...messages].map((one) => [one.seq, one])),
    hasOlder: all[0]?.seq !== 1,
    hasNewer: false,
    problem: undefined,
  };
}
