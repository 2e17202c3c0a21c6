import type { Core } from '../../../chat/chat-host.js';
import type { AuditAction } from '../../../chat/service/audit-actions.js';
import { readGroupName } from '../../workspace/admin/group-name.js';
import type { BotOwner } from '../../integrations/bots/accounts/bot-audit-log.js';
import type { Channel } from './channel-rights.js';

/** `what`: the monitor with its settings, or the window's source with its times. */
type Entry = { readonly action: AuditAction; readonly what: string };

/**
 * Adds an entry about a channel to the audit log, which is in another partition. Call it after the checks and before the
 * change, so that a crash leaves an entry too many rather than a change without one. It works in a full store.
 */
export async function audit(
  { context, service }: Pick<Core, 'context' | 'service'>,
  { accountId, address = '' }: BotOwner,
  { access }: Channel,
  { action, what }: Entry,
): Promise<void> {
  const about = { subjectId: access.id, subject: await readGroupName(context.store, access.id), after: what };
  await service.change({
    apply: (tx) =>
      tx.log({ kind: 'account', accountId, address }, { ...about, action, actor: access.member.username }),
  });
}
