import { useEffect, useMemo, useState } from 'react';
import {
  isNewer,
  withoutExpired,
  type ConversationCopy,
} from '../../../src/client/offline-copy/conversation-copy.js';
import { isOfGeneration, readCheckpoint, readCopy } from '../../../src/client/offline-copy/copy-store.js';
import { withChanges } from '../../../src/client/outbox/outbox-change.js';
import type { TimelineSnapshot } from '../../../src/client/timeline.js';
import type { Message, Time } from '../../../src/client/types.js';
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
  /** Changes to the copy, if the timeline shows an earlier part of the conversation. */
  readonly showNewest: (() => void) | undefined;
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
  const [wantsNewest, setWantsNewest] = useState(false);
  if (wantsNewest && !copy) setWantsNewest(false);
  // After a reload, the model's own cache can be the older one.
  const isUnsynced = model.syncTime === undefined;
  const snapshot = useMemo(() => {
    if (!copy) return live;
    const isBetter = live.messages.length === 0 || wantsNewest || (isUnsynced && isAhead(copy, live));
    return isBetter ? withCopy(live, copy) : live;
  }, [live, copy, isUnsynced, wantsNewest]);
  const isCopy = snapshot !== live;
  return {
    snapshot,
    isCopy,
    isOffline,
    pins: copy?.pins,
    time: isCopy || isUnsynced ? copy?.time : model.syncTime,
    showNewest: snapshot.hasNewer && copy?.messages?.length ? () => setWantsNewest(true) : undefined,
  };
}

function useCopyReader(id: string | undefined, onRead: (copy: DatedCopy | undefined) => void): void {
  const { saved, session } = useSession();
  const { accountId } = saved;
  const { generation } = session.client.rewinds;
  useEffect(() => {
    if (id === undefined || !isCopyOn()) return;
    const store = copyStoreOf(accountId);
    let reads = 0;
    const read = async (): Promise<void> => {
      const turn = (reads += 1);
      const [checkpoint, copy] = await Promise.all([readCheckpoint(store), readCopy(store, id)]).catch(
        () => [],
      );
      const valid = isOfGeneration(checkpoint, generation) ? copy : undefined;
      if (turn === reads) onRead(valid && { ...withoutExpired(valid, Date.now()), time: checkpoint?.time });
    };
    void read();
    const unlisten = onCopyChange(() => void read());
    return () => {
      reads += 1;
      unlisten();
      onRead(undefined);
    };
  }, [id, accountId, generation, onRead]);
}

/** Whether the copy has a message or a change that the timeline has missed. */
function isAhead({ messages = [] }: ConversationCopy, live: TimelineSnapshot): boolean {
  const shown = new Map(live.messages.map((one) => [one.seq, one]));
  const end = live.hasNewer ? Infinity : (live.endSeq ?? 0);
  return messages.some((one) => {
    const known = shown.get(one.seq);
    if (!known) return one.seq > end && !one.deleted && one.threadSeq === undefined;
    return isNewer(one, known);
  });
}

function withCopy(live: TimelineSnapshot, copy: ConversationCopy): TimelineSnapshot {
  const { messages: all = [], pins = [] } = copy;
  const conversation = live.conversation ?? copy.conversation;
  if (all.length === 0) return { ...live, conversation };
  // Threads can't be loaded, so their replies stand in the conversation.
  const flat = all.flatMap((message) => {
    const { threadSeq, alsoToGroup: _, ...one } = message;
    return threadSeq && one.deleted ? [] : one;
  });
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
