import { useMemo } from 'react';
import type { NameOf } from '../../../../src/client/display-text/people-text.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Conversation, Time } from '../../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { useToday } from '../../ui/time/use-today.js';

/** The user who reads a conversation, as far as it affects how messages look and which actions they have. */
export type Reader = {
  readonly accountId: string;
  /** Whether to show the authors of messages. */
  readonly inGroup: boolean;
  /** An encrypted direct conversation is not `inGroup`, although servers treat it as a group. */
  readonly isEncrypted?: boolean;
  /** Messages here can begin threads. */
  readonly hasThreads: boolean;
  /** Number of the root, in a thread. */
  readonly threadSeq: number | undefined;
  /** Every message of the conversation begins a topic, in which replies stand. */
  readonly topics: boolean;
  /** Can delete messages of others for everyone. */
  readonly moderates: boolean;
  /** Can send messages, and therefore reply and edit. */
  readonly writes: boolean;
  readonly pins: boolean;
  readonly reacts: boolean;
  /** Reads a group without having joined it. */
  readonly isPreview?: boolean;
  /** Reads the messages in a list, outside their timeline. */
  readonly isListed?: boolean;
  /** An administrator has archived the group. */
  readonly readOnly: boolean;
  /** The group shows who has read a message. */
  readonly seesReaders: boolean;
  /** Returns another function when a name changes. */
  readonly nameOf: NameOf;
  /** The beginning of the current day. Changes with the time zone, so that messages show the right times. */
  readonly today: Time;
};

/** Returns the same object until something changes. */
export function useReader(conversation: Conversation | undefined, threadSeq?: number): Reader {
  const { accountId } = useSession().saved;
  const people = usePeople();
  const names = people.getSnapshot();
  const encrypted = isEncrypted(conversation?.id);
  const inGroup = conversation?.group !== undefined && !isEncryptedDirect(conversation.id);
  const rights = conversation?.group && rightsIn(conversation.group);
  const moderates = inGroup && rights?.moderate === true;
  const seesReaders = conversation?.group?.readReceipts !== undefined;
  const readOnly = conversation?.group?.readOnly === true;
  const reacts = conversation?.closed === false && !readOnly;
  const writes = reacts && rights?.post !== false;
  const pins = reacts && rights?.moderate !== false;
  const topics = !threadSeq && conversation?.group?.topics === true;
  const today = useToday();
  return useMemo(
    () => ({
      accountId,
      inGroup,
      threadSeq,
      topics,
      moderates,
      writes,
      pins,
      reacts,
      seesReaders,
      today,
      readOnly,
      isEncrypted: encrypted,
      hasThreads: true,
      nameOf: (person) => people.nameOf(person),
    }),
    [
      accountId,
      inGroup,
      encrypted,
      threadSeq,
      topics,
      moderates,
      writes,
      pins,
      reacts,
      readOnly,
      seesReaders,
      people,
      names,
      today,
    ],
  );
}
