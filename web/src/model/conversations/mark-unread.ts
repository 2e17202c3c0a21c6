import { PersonalClient } from '../../../../src/client/rpc/personal-client.js';
import type { OpenSession } from '../../session/app.js';
import { go } from '../../navigation/route.js';

/**
 * Marks a conversation as unread. `shown`: it is open, so it must be closed, because it would be read at
 * once. `seq`: the first message that counts as unread again. Throws ClientError.
 */
export async function markUnread(
  { model, session }: OpenSession,
  id: string,
  shown: boolean,
  seq?: number,
): Promise<void> {
  await model.settleReading();
  const personal = PersonalClient.of(session.client);
  await (seq ? personal.markUnreadFrom({ conversationId: id, seq }) : personal.markUnread(id));
  if (shown) go({ page: 'home' });
}
