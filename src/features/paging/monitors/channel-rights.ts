import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { decodeGroupAccess, type GroupAccess } from '../../../chat/membership/access.js';
import { readPolicy } from '../../../chat/membership/read-policy.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import type { GroupRecord } from '../../../chat/tables/group-tables.js';
import { hasNames } from '../../../chat/tables/policy-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { membersOfStep } from '../../../chat/urgent/recipients.js';

/** A channel of the caller's. */
export type Channel = {
  readonly access: GroupAccess;
  readonly group: GroupRecord;
  readonly isOwner: boolean;
  /** The caller moderates the channel, or its alerts page the caller. */
  readonly isResponder: boolean;
  readonly canStartMaintenance: boolean;
};

/** Who may see and change a channel's monitors and windows. */
export class ChannelRights {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses'>) {}

  /** Throws CONVERSATION_NOT_FOUND or NOT_A_GROUP. */
  async require(caller: Caller, groupId: string): Promise<Channel> {
    const channel = await this.describe(caller, await this.core.accesses.requireGroup(caller, groupId));
    if (!channel) throw new ChatError('CONVERSATION_NOT_FOUND');
    return channel;
  }

  /** The channel that a list asks for, or if `wanted` is empty, the caller's channels among `groupIds`. By ID. */
  async listed(
    caller: Caller,
    wanted: string,
    groupIds: readonly string[],
  ): Promise<ReadonlyMap<string, Channel>> {
    if (wanted !== '') return new Map([[wanted, await this.require(caller, wanted)]]);
    const { context, accesses } = this.core;
    const ids = [...new Set(groupIds)];
    const rows = await read(context.store, await accesses.queriesOfGroups(caller.accountId, ids));
    const own = ids.flatMap(
      (id, i) => decodeGroupAccess(caller.accountId, id, rows[i]?.[0], rows[i]?.[1]) ?? [],
    );
    const channels = await Promise.all(own.map(async (access) => this.describe(caller, access)));
    return new Map(channels.flatMap((channel) => (channel ? [[channel.access.id, channel]] : [])));
  }

  private async describe(caller: Caller, access: GroupAccess): Promise<Channel | undefined> {
    const group = (await readRow(this.core.context.store, tables.group.at(access.id)))?.record;
    if (!group) return undefined;
    const { role } = access.member;
    const isResponder = role !== 'member' || (await this.isPaged(caller, access));
    const canStartMaintenance = isResponder && !group.readOnly && !caller.silenced;
    return { access, group, isOwner: role === 'owner', isResponder, canStartMaintenance };
  }

  private async isPaged({ guest }: Caller, { id, self }: GroupAccess): Promise<boolean> {
    const { context } = this.core;
    const { steps } = await readPolicy(context.store, id);
    if (!steps.some(hasNames)) return !guest;
    for (const step of steps)
      if ((await membersOfStep(context.store, id, step, context.now())).some(({ number }) => number === self))
        return true;
    return false;
  }
}
