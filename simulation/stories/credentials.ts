import { AdminService, ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import { BotAdminService } from '../../src/api/holdfast/v1/bot_admin_pb.js';
import { BotService } from '../../src/api/holdfast/v1/bot_pb.js';
import { InteractionService } from '../../src/api/holdfast/v1/interaction_pb.js';
import { MonitorService } from '../../src/api/holdfast/v1/monitor_pb.js';
import { MonitorClient } from '../../src/client/rpc/monitor-client.js';
import type { Scenario } from '../stage/stage.js';
import { managedAccount, memberNames } from './account-checks.js';

const { acceptServiceInvitation, createServiceInvitation } = AdminService.method;
const { createHook, deleteHook, listBots, revokeBotToken } = BotService.method;
const { createHeartbeatMonitor, deleteHeartbeatMonitor, listHeartbeatMonitors, updateHeartbeatMonitor } =
  MonitorService.method;

function revocation(by: 'owner' | 'operator'): Scenario {
  return {
    name: `bot-revocation-by-${by}`,
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const builds = { conversationId: await stage.channel(ann), name: 'builds' };
      const bot = await stage.bot(ann, builds.conversationId, builds.name);
      const { hook } = await ann.call(createHook, {
        ...builds,
        url: 'https://hooks.example/',
        command: 'deploy',
      });
      const tokenId = (await ann.call(listBots, builds)).bots[0]?.tokens[0]?.id ?? '';
      await stage.withFaults(async () => {
        const maker = { case: 'username', value: 'ann' } as const;
        if (by === 'operator')
          return stage.operator.call(BotAdminService.method.revokeBotCredentials, { maker });
        await ann.attempt(revokeBotToken, { ...builds, tokenId });
        return ann.attempt(deleteHook, { ...builds, hookId: hook?.id ?? '' });
      });
      const { reason } = await bot.attempt(InteractionService.method.listPresses, {});
      stage.expect('the token is revoked', reason, 'SESSION_ENDED');
      stage.expect('the hook is deleted', (await ann.call(listBots, builds)).bots[0]?.hooks, []);
    },
  };
}

export const credentialStories: readonly Scenario[] = [
  revocation('owner'),
  revocation('operator'),
  {
    name: 'monitor-changes',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const conversationId = await stage.channel(ann);
      const settings = { conversationId, name: 'backup', periodSeconds: 3_600, graceSeconds: 300 };
      const first = await ann.call(createHeartbeatMonitor, settings);
      const monitor = { conversationId, id: first.monitor?.id ?? '' };
      const works = async ({ urls: [url = ''] }: { urls: readonly string[] }): Promise<boolean> =>
        (await stage.web({ url })).status < 300;
      const names = async (): Promise<string[]> =>
        (await ann.call(listHeartbeatMonitors, { conversationId })).monitors.map(({ name }) => name);
      const second = await stage.withFaults(async () => {
        await ann.call(updateHeartbeatMonitor, { ...monitor, name: 'nightly' });
        const replace = async () => MonitorClient.of(ann.client).replaceHeartbeatUrl(monitor);
        // Ann presses the button again after a timeout, and once more if the first request then overtakes her retry.
        return { urls: await replace().catch(replace).catch(replace) };
      });
      stage.expect('the monitor is renamed', await names(), ['nightly']);
      stage.expect('only the new URL works', [await works(first), await works(second)], [false, true]);
      await stage.withFaults(async () => ann.attempt(deleteHeartbeatMonitor, monitor));
      stage.expect('the monitor is deleted', [await names(), await works(second)], [[], false]);
    },
  },
  {
    name: 'admin-invitation',
    async play(stage) {
      await stage.start();
      const [ann, ben] = await Promise.all([stage.owner('ann'), stage.person('ben')]);
      const [channel, role] = [await stage.channel(ann), ServiceRole.ADMINISTRATOR];
      const { link } = await ann.call(createServiceInvitation, { maxUses: 1, role, groups: [channel] });
      await stage.withFaults(async () => ben.attempt(acceptServiceInvitation, { invitation: link }));
      await stage.eventually(
        'the person has the role and the channel',
        async () => [(await managedAccount(stage, 'ben'))?.role, await memberNames(ann, channel)],
        [role, ['ann', 'ben']],
      );
    },
  },
];
