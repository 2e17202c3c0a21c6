import type { Time } from '../../../chat/context/types.js';
import { isBot } from '../../../model/bots.js';
import { isEncryptedDirect } from '../../../model/content/encryption.js';
import type { NoticeKind } from '../../../model/notice.js';
import type { Notices } from '../notices/notices.js';
import type { EscalationState } from './escalation-state.js';

/**
 * Tells the owners and the sender about a message, once for each `time`. Undefined if there is nobody to tell, which
 * `notices` reports to the operators.
 */
export async function tellAbout(
  notices: Notices,
  { conversationId, seq, record, people, directHead }: Omit<EscalationState, 'row' | 'isOutdated'>,
  kind: NoticeKind,
  time: Time,
): Promise<'ownersTold' | 'senderTold' | undefined> {
  const sender = people(record.sender);
  const person = isBot(sender.username) ? [] : [sender.accountId];
  const isPersonal = (directHead !== undefined || isEncryptedDirect(conversationId)) && person.length > 0;
  const owners = isPersonal
    ? []
    : [...(await notices.channelOwners(conversationId)), ...(await notices.workspaceOwners())];
  const id = `${kind}-${conversationId}-${seq}-${time}`;
  await notices.tell([...new Set([...owners, ...person])], { id, kind, conversationId, seq, isPersonal });
  return owners.length > 0 ? 'ownersTold' : person.length > 0 ? 'senderTold' : undefined;
}
