import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { BotAdminService } from '../../../api/holdfast/v1/bot_admin_pb.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary } from '../../../rpc/route.js';
import type { Routes } from '../../../rpc/route.js';
import type { BotAdministration } from './bot-administration.js';

const { method } = BotAdminService;

export const botAdminRoutes: Routes<{ readonly botAdmin: BotAdministration }> = [
  unary(method.listManagedBots, 'read', { ...admin, priority: 'ordinary' }, async (call, _, actor) => {
    const bots = await call.chat.botAdmin.list(actor);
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

  unary(
    method.revokeBotCredentials,
    'change',
    { ...admin, priority: 'ordinary' },
    async (call, { maker }, actor) => {
      const choice =
        maker.case === 'accountId' ? { accountId: maker.value } : { username: maker.value ?? '' };
      const { revoked, unknown } = await call.chat.botAdmin.revoke(actor, choice);
      return { revoked: [...revoked], unknown: [...unknown] };
    },
  ),
];
