import type { ChatClient } from '../../client/chat-client.js';
import type { ChatModel } from '../../client/chat-model.js';
import type { LostMessages } from '../../client/rewind/lost-messages.js';
import { lostSummary } from '../../client/rewind/lost-text.js';
import type { Navigation } from '../navigation/navigation.js';

type RewindDependencies = {
  readonly client: ChatClient;
  readonly model: ChatModel;
  readonly lost: LostMessages;
  readonly navigation: Navigation;
  readonly warn: (text: string) => void;
};

/** Ends whatever holds a message number when the service is restored, and tells the person what is lost. */
export function watchRewinds(
  { client, model, lost, navigation, warn }: RewindDependencies,
  signal: AbortSignal,
): void {
  const unsubscribe = client.rewinds.subscribe(() => {
    navigation.closePanel();
    navigation.open?.rewind();
  });
  signal.addEventListener('abort', unsubscribe);
  lost.subscribe(() => {
    const { length } = lost.getSnapshot();
    if (length > 0 && !navigation.panel) warn(`${lostSummary(length)} Press Ctrl-O, then r.`);
  });
  lost.watch(signal);
  let refusals = 0;
  let last: unknown;
  model.subscribe(() => {
    const { connection } = model.getSnapshot();
    if (connection === last) return;
    last = connection;
    if (connection.state !== 'reconnecting') refusals = 0;
    // Old nodes beside new ones are no reason to warn.
    else if (connection.error.reason === 'SERVER_SUPERSEDED' && (refusals += 1) > client.servers.length)
      warn('Server data is outdated. To connect anyway, sign out (Ctrl-O, o) and back in.');
  });
}
