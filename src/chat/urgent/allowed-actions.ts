import { isBot } from '../../model/bots.js';
import { isUnresolved, urgentActions, type UrgentAction } from '../../model/content/urgent-actions.js';
import type { Urgent } from '../../model/content/urgent.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Access } from '../membership/access.js';
import { resolvePolicy } from '../membership/read-policy.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import { waitingIn, type EscalationRecord } from '../tables/urgent-tables.js';
import { membersNumbered } from './recipients.js';

/** One message as its reader sees it. `sender`: an account's id. `isRecipient` only matters in the mode 'each'. */
type Subject = {
  readonly seq: number;
  readonly urgent: Urgent;
  readonly sender: string;
  readonly row: EscalationRecord | undefined;
  readonly isRecipient: boolean;
  /** It has a `firing` row. */
  readonly isFiring: boolean;
};

/** What one reader can do with the urgent messages of a conversation. Only a hint: the commit decides. */
export class AllowedActions {
  private constructor(
    private readonly access: Access,
    private readonly facts: {
      readonly isClosed: boolean;
      readonly stepCount: number;
      readonly lastInBucket: number;
      /** Account ids of the owners other than the reader. */
      readonly owners: readonly string[];
    },
  ) {}

  static async read(context: ChatContext, access: Access): Promise<AllowedActions> {
    const { store } = context;
    const { id, self, head } = access;
    const [group, policy] = await read(store, [tables.group.at(id), tables.escalationPolicy.at(id)]);
    const owners = await membersNumbered(store, id, group?.record.owners.filter((one) => one !== self) ?? []);
    return new AllowedActions(access, {
      isClosed: head.closed || group?.record.readOnly === true,
      stepCount: (await resolvePolicy(store, policy?.record)).steps.length,
      lastInBucket: (await context.lastInBucket?.(id)) ?? 0,
      owners: owners.map(({ accountId }) => accountId),
    });
  }

  /** Whether an escalation could page an owner. `sender`: an account's id. */
  hasOwners(sender: string): boolean {
    return this.facts.owners.some((one) => one !== sender);
  }

  of({ seq, urgent, sender, row, isRecipient, isFiring }: Subject): readonly UrgentAction[] {
    const { access, facts } = this;
    const [accountId, username] =
      access.kind === 'group'
        ? [access.member.accountId, access.member.username]
        : [access.info.memberIds[access.self], access.info.memberNames[access.self] ?? ''];
    if (facts.isClosed || !(isUnresolved(urgent) || isFiring)) return [];
    const [isOwn, isAny, isOpen] = [sender === accountId, urgent.mode === 'any', urgent.state === 'open'];
    const moderates = access.kind === 'group' && access.member.role !== 'member';
    const works = isOwn || (!isBot(username) && (isAny || isRecipient || moderates));
    if (urgent.state === 'cancelled') return works ? ['resolve'] : [];
    const isActive = isOpen || urgent.reopenTime !== undefined;
    const reopens = works && (isActive || seq > facts.lastInBucket);
    const hasStep = (row?.steps.length ?? facts.stepCount) > urgent.stepsBegun;
    const hasNext = hasStep || (this.hasOwners(sender) && (row?.fallback ?? 'none') === 'none');
    const isAwaited = isAny || (row !== undefined && waitingIn(row).includes(access.self));
    const allowed: Record<UrgentAction, boolean> = {
      acknowledge: isOpen && isAwaited && !isOwn && !isBot(username),
      resolve: works,
      snooze: reopens && isAny,
      escalate: reopens && hasNext && (isAny || isOpen),
      handOver: reopens && isAny && access.kind === 'group',
      cancel: (isOwn || moderates) && isActive,
    };
    return urgentActions.filter((action) => allowed[action]);
  }
}
