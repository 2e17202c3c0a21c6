import { BotAdminService } from '../../../api/holdfast/v1/bot_admin_pb.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { BotAdministration } from './bot-administration.js';

const { method } = BotAdminService;

export const botAdminRoutes: Routes<{ readonly botAdmin: BotAdministration }> = [
  unary(method.listManagedBots, 'read', { ...admin, priority: 'ordinary' }, async (call, _, actor) => {
    return { bots: await call.chat.botAdmin.list(actor) };
  }),

  unary(
    method.revokeBotCredentials,
    'change',
    { ...admin, priority: 'ordinary' },
    async (call, { maker }, actor) => {
      const choice =
        maker.case === 'accountId' ? { accountId: maker.value } : { username: maker.value ?? '' };
      return call.chat.botAdmin.revoke(actor, choice);
    },
  ),
];
