import { useEffect, useState } from 'react';
import type { Urgent } from '../../../../src/client/rpc/urgent-client.js';
import type { Message } from '../../../../src/client/types.js';
import { useSession } from '../../session/session-context.js';

/** Undefined for other messages, and for deleted ones. */
export function urgentOf(message: Message | undefined): Urgent | undefined {
  return message?.content?.type === 'urgent' && !message.deleted ? message.content : undefined;
}

/** The current state of an urgent message, even if it comes from a list that is loaded only once. */
export function useUrgent({ conversationId, seq }: Message, loaded: Urgent): Urgent {
  const { model } = useSession();
  const key = `${conversationId} ${seq}`;
  const [heard, setHeard] = useState<{ readonly key: string; readonly urgent: Urgent | undefined }>();
  useEffect(
    () =>
      model.on((event) => {
        // A restore can take a change back.
        if (event.type === 'resync') setHeard(undefined);
        if (event.type !== 'messageChanged') return;
        const { message } = event;
        if (`${message.conversationId} ${message.seq}` === key) setHeard({ key, urgent: urgentOf(message) });
      }),
    [model, key],
  );
  return heard?.key === key && heard.urgent && heard.urgent.version > loaded.version ? heard.urgent : loaded;
}
