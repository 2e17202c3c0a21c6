import { OutboxFolder } from '../../../src/client-node/outbox-folder.js';

/** Leaves the outbox as it is after an old server has stored an urgent message as an ordinary one. Its key is `lost`. */
export async function putLostUrgency(home: string, accountId: string, username: string): Promise<void> {
  const message =
    "Your message was sent, but not as urgent, because this server's version doesn't support urgent messages. Contact the recipients another way.";
  await new OutboxFolder(home, accountId).put({
    key: 'lost',
    order: 1,
    clientMessageId: 'id',
    addTime: 1,
    knownSeq: 0,
    tried: true,
    target: { username },
    text: 'Fire',
    content: { type: 'urgent', mode: 'any' },
    refusal: { reason: 'URGENCY_LOST', message },
  });
}
