import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { editableFor } from '../../../../src/client/rules/limits.js';
import { pollIn } from '../../../../src/client/rules/poll-changes.js';
import type { Message } from '../../../../src/client/types.js';
import { isUnreadable } from '../../../../src/model/content/encryption.js';
import { useSession } from '../../session/session-context.js';

/** The message to which the next one replies, or the message that is being edited. */
export type ComposeTarget = { readonly kind: 'reply' | 'edit'; readonly seq: number };

export function isEditable(message: Message, accountId: string, now: number): boolean {
  const { senderId, deleted, event, forwardedFrom, createTime } = message;
  return (
    senderId === accountId &&
    !deleted &&
    !event &&
    !isUnreadable(message.encryption) &&
    !pollIn(message)?.closed &&
    forwardedFrom === undefined &&
    now - createTime < editableFor
  );
}

/** Name under which the new text of a message is kept, beside the drafts, until it is saved or discarded. */
export function editName(conversationId: string, seq: number): string {
  return `edit ${seq} ${conversationId}`;
}

export function composeTargetName(conversationId: string): string {
  return `about ${conversationId}`;
}

/** Kept with the drafts, so that a reply is still one after a reload. */
export function useComposeTarget(
  conversationId: string | undefined,
): readonly [ComposeTarget | undefined, (about: ComposeTarget | undefined) => void] {
  const { drafts } = useSession();
  const name = composeTargetName(conversationId ?? '');
  const kept = useSyncExternalStore(drafts.subscribe, () => drafts.get(name));
  const about = useMemo((): ComposeTarget | undefined => {
    const [kind, seq] = kept.split(' ');
    return kind === 'reply' || kind === 'edit' ? { kind, seq: Number(seq) } : undefined;
  }, [kept]);
  const setAbout = useCallback(
    (next: ComposeTarget | undefined) => drafts.set(name, next ? `${next.kind} ${next.seq}` : ''),
    [drafts, name],
  );
  return [about, setAbout];
}
