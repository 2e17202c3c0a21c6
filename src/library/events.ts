import type { ChatClient } from '../client/chat-client.js';
import { InteractionClient } from '../client/rpc/interaction-client.js';
import { parseCursor } from './arguments.js';
import type { Event, EventOptions } from './types.js';

/** Merges a subscription with the bot's presses, which are listed again after each connection. */
export async function* events(
  client: ChatClient,
  options: EventOptions,
  closed: AbortSignal,
): AsyncGenerator<Event> {
  const stop = new AbortController();
  const { signal } = stop;
  // Safari before 17.4 has no `AbortSignal.any`.
  const close = (): void => stop.abort(closed.reason);
  if (closed.aborted) close();
  closed.addEventListener('abort', close);
  const rules = { signal, patience: Infinity };
  const interactions = InteractionClient.of(client);
  const due = { connected: false, presses: false, event: false };
  let wake: (() => void) | undefined;
  const stream = client.subscribe({
    from: options.cursor ? parseCursor(options.cursor) : undefined,
    kinds: ['direct', 'group'],
    changes: true,
    personal: options.presses,
    onState: ({ state }) => {
      if (state !== 'connected') return;
      due.presses = options.presses ?? false;
      cursor = JSON.stringify(stream.position);
      due.connected = true;
      wake?.();
    },
  });
  let cursor = options.cursor ?? '';
  const source = stream.events(signal);
  const settled = () => {
    due.event = true;
    wake?.();
  };
  const pull = () => {
    due.event = false;
    const result = source.next();
    void result.then(settled, settled);
    return result;
  };
  try {
    for (let next = pull(); !signal.aborted;) {
      if (due.connected) {
        due.connected = false;
        // Not in `onState`, where an exception would count as the server's failure.
        await options.onConnected?.(cursor);
      } else if (due.presses) {
        due.presses = false;
        for (const press of await interactions.listPresses(rules)) {
          yield { type: 'press', press, cursor };
          await interactions.confirmPresses([press.id], rules);
        }
      } else if (due.event) {
        const result = await next;
        if (result.done) return;
        const event = result.value;
        cursor = JSON.stringify(stream.position);
        if (event.type === 'pressesChanged') due.presses = true;
        if (event.type === 'resync') yield { type: 'resync', conversationId: event.conversationId, cursor };
        if (event.type === 'messageDeleted') yield { ...event, cursor };
        if ((event.type === 'message' || event.type === 'messageChanged') && !event.message.event)
          yield { type: event.type, message: event.message, cursor };
        next = pull();
      } else
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
    }
  } catch (error) {
    if (!closed.aborted) throw error;
  } finally {
    closed.removeEventListener('abort', close);
    stop.abort();
    await source.return(undefined);
  }
}
