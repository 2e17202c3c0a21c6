import type { ChatClient } from '../../../client/chat-client.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import { typedUsername } from '../../../client/input/typed-username.js';
import { findGroup } from '../../../client/lookup/find-group.js';
import { targetOfConversation } from '../../../client/rules/conversation-names.js';
import { rightsIn } from '../../../client/rules/group-rights.js';
import type { Message, OutboxTarget } from '../../../client/types.js';
import type { Look } from '../../render/row.js';
import { FormPanel } from '../../widgets/form-panel.js';
import type { PanelHost } from '../../widgets/panel.js';
import { withSimilarNames } from '../../widgets/similar-names-hint.js';

/** Milliseconds to wait for the answer whether there is such a name. */
const patience = 3_000;

/** Asks to whom a message is forwarded. A name that nobody has is refused here, and not only by the outbox. */
export class ForwardPanel extends FormPanel {
  constructor(
    host: PanelHost,
    {
      session,
      say,
      message: { conversationId, seq, text },
    }: {
      readonly session: ChatSession;
      readonly say: (text: string, tone?: Look['tone']) => void;
      readonly message: Message;
    },
  ) {
    const { client, outbox } = session;
    super(host, {
      title: 'Forward',
      text: 'Enter a username, or a channel as it appears in your list, such as #ops or # Night shift.',
      fields: [{ label: 'To' }],
      doing: 'Forwarding…',
      submit: async ([typed = '']) => {
        const name = typedUsername(typed);
        if (name === '') throw new Error('Enter a username or a channel.');
        const target = await placeCalled(client, name);
        const { key } = await outbox.add({ target, text, forward: { conversationId, seq } });
        const to = printable(name);
        const stop = outbox.on((event) => {
          if (event.type === 'refused' && event.entry.key === key)
            say(`Couldn't forward to ${to}: ${printable(event.entry.problem?.message ?? '')}`, 'bad');
          if (!outbox.entries.some((entry) => entry.key === key && entry.state !== 'refused')) stop();
        });
        host.close();
        say(`Forwarding to ${to}.`);
      },
    });
  }
}

/** Throws an Error if there is no such person or group, or if the person may not write there. */
async function placeCalled(client: ChatClient, name: string): Promise<OutboxTarget> {
  const isGroup = name.startsWith('#');
  try {
    if (!isGroup) return { username: (await client.getAccount(name, { patience })).username };
    const found = await findGroup(client, name, { patience });
    if (found.group?.readOnly) throw new Error('This channel is read-only.');
    if (found.group && !rightsIn(found.group).post)
      throw new Error('Only moderators can post in this channel.');
    return targetOfConversation(found);
  } catch (error) {
    // Without a server, the outbox waits for one.
    if (error instanceof ClientError && error.worthRepeating)
      return isGroup ? { group: name } : { username: name };
    throw await withSimilarNames(client, error, name);
  }
}
