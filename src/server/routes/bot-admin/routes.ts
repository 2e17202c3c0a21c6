import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { BotAdminService } from '../../../api/holdfast/v1/bot_admin_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';

const { method } = BotAdminService;

/** The methods of BotAdminService. */
export const botAdminRoutes: readonly Route[] = [
  unary(method.listManagedBots, 'read', async (call) => {
    const bots = await call.chat.botAdmin.list(await actorOf(call));
    return {
      bots: bots.map(({ username, maker, groups, useTime, credentials }) => ({
        username,
        groups: [...groups],
        credentials: [...credentials],
        ...(maker && { maker }),
        ...(useTime !== null && { useTime: timestampFromMs(useTime) }),
      })),
    };
  }),
  unary(method.revokeBotCredentials, 'change', async (call, { maker }) => {
    const choice = maker.case === 'accountId' ? { accountId: maker.value } : { username: maker.value ?? '' };
    const { revoked, unknown } = await call.chat.botAdmin.revoke(await actorOf(call), choice);
    return { revoked: [...revoked], unknown: [...unknown] };
  }),
];
