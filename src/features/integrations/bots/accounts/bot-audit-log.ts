import type { Core } from '../../../../chat/chat-host.js';
import type { Caller } from '../../../../chat/context/types.js';
import { callerProfile } from '../../../../chat/people/account-lookup.js';
import { shortTokenId, type BotToken, type Hook } from '../../../../model/bots.js';
import { readGroupName } from '../../../workspace/admin/group-name.js';

/** `address`: where the call comes from, for the audit log. */
export type BotOwner = Caller & { readonly address?: string };

/** Actions that give access. A full store refuses them, and takes the others. */
const giving = ['create', 'token', 'hook', 'hook-resume', 'add', 'share'] as const;

export type BotAction =
  | (typeof giving)[number]
  | 'unshare'
  | 'dismiss'
  | 'remove'
  | 'token-revoke'
  | 'rules'
  | 'hook-delete';

/**
 * Writes what owners do with bots into the audit log. That is in another partition, so the entry comes after the checks and
 * before the change: a node that dies between them leaves an entry too many, never a change without one.
 */
export class BotAuditLog {
  constructor(private readonly core: Pick<Core, 'context' | 'service'>) {}

  /** `what`: the token or the hook, without anything secret. */
  async write(
    { accountId, address = '' }: BotOwner,
    action: BotAction,
    groupId: string,
    bot: { readonly accountId: string; readonly username: string },
    what = '',
  ): Promise<void> {
    const { store } = this.core.context;
    const [profile, group] = await Promise.all([
      callerProfile(store, accountId),
      readGroupName(store, groupId),
    ]);
    const actor = profile.record.username;
    const about = { subjectId: bot.accountId, subject: bot.username, before: what, after: group };
    await this.core.service.change({
      adds: giving.some((one) => one === action),
      apply: (draft) =>
        draft.log({ kind: 'account', accountId, address }, { ...about, actor, action: `bot.${action}` }),
    });
  }
}

/** Its id as lists show it, and what it permits. */
export function tokenName({
  id,
  scope,
  reach,
  urgentAlerts,
  urgent,
}: Pick<BotToken, 'id' | 'scope' | 'reach' | 'urgentAlerts' | 'urgent'>): string {
  const urgency = urgent ? ', urgent' : urgentAlerts ? ', urgent alerts' : '';
  return `${shortTokenId(id)} (${scope}${reach === 'all' ? ', all conversations' : ''}${urgency})`;
}

/** Only the server of its address, because the rest may be a secret. */
export function hookName({ url, command }: Pick<Hook, 'url' | 'command'>): string {
  const { origin } = new URL(url);
  return command === '' ? origin : `${origin} (/${command})`;
}
