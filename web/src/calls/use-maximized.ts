import { useEffect, useLayoutEffect, useState, useSyncExternalStore, type RefObject } from 'react';
import { isInConversation } from '../../../src/client/rules/group-changes.js';
import { coverMessages } from '../model/messages/covered-messages.js';
import { useSession } from '../session/session-context.js';

/** Calls whose stage has left the screen. Messages may have come meanwhile, so it comes back small. */
const left = new WeakSet<object>();

/**
 * Whether the stage covers its conversation, and a function that chooses it. `mayFill`: the call has pictures, and the
 * screen is small. `call`: any object that lasts as long as the call.
 */
export function useMaximized(
  stage: RefObject<HTMLElement | null>,
  call: object,
  conversationId: string | undefined,
  mayFill: boolean,
): readonly [boolean, (fills: boolean) => void] {
  const { model, saved } = useSession();
  const [isWanted, setWanted] = useState(() => !left.has(call));
  useEffect(() => () => void left.add(call), [call]);
  const fills = mayFill && isWanted;
  const isFullScreen = useSyncExternalStore(subscribeFullScreen, () => !!document.fullscreenElement);
  const coveredId = fills || isFullScreen ? conversationId : undefined;
  useLayoutEffect(() => (coveredId === undefined ? undefined : coverMessages(coveredId)), [coveredId]);

  // A picture that comes later does not take the field from somebody who writes or records.
  useLayoutEffect(() => {
    const busy = 'textarea:focus:not(:placeholder-shown), [data-recorder]';
    if (mayFill && stage.current?.parentElement?.querySelector(busy)) setWanted(false);
  }, [mayFill, stage]);

  useEffect(() => {
    const pane = stage.current?.parentElement;
    if (!fills || !pane) return undefined;
    pane.toggleAttribute('data-under-call', true);
    // Nothing else on the screen would tell of a new message.
    const end = model.on((event) => {
      if (event.type !== 'message') return;
      const { message } = event;
      const isNews =
        message.senderId !== saved.accountId && !message.event && message.content?.type !== 'call';
      if (isNews && message.conversationId === conversationId && isInConversation(message)) setWanted(false);
    });
    return () => {
      pane.toggleAttribute('data-under-call', false);
      end();
    };
  }, [fills, stage, model, saved.accountId, conversationId]);

  return [fills, setWanted];
}

function subscribeFullScreen(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  return () => document.removeEventListener('fullscreenchange', listener);
}
