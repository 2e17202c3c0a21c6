import { create } from '@bufbuild/protobuf';
import { timestampNow } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { partitions } from '../../src/chat/tables/partitions.js';
import { machineClock } from '../../src/node/clock/machine-clock.js';
import { ServiceClock } from '../../src/node/clock/service-clock.js';
import { defaultLimits } from '../../src/config/limits-config.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import { routes } from '../../src/server/routes.js';
import { RequestContext } from '../../src/rpc/request-context.js';
import type { ReadRequest } from '../../src/storage/kv/store.js';
import { joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { storeOver } from '../testkit/store/store-over.js';

const forEverybody = ['GetServiceRole', 'AcceptServiceInvitation'];
const adminRoutes = routes.filter(({ method }) => method.parent.name === 'AdminService');
const service = partitions.service.all();

/** Whether it asks for what belongs to the whole service, such as who has which role. */
function isOfService(requests: readonly ReadRequest[]): boolean {
  return requests.some((one) => {
    const key = 'key' in one ? one.key : one.start;
    return Buffer.compare(key, service.start) >= 0 && Buffer.compare(key, service.end) < 0;
  });
}

it('an administrator does and sees nothing more once the role is taken away, at whichever step of a call', async () => {
  const { first, store } = await startService();
  const { administration: admin, auditLog, sessions, reports, serviceReports } = first.chat;
  await joinAs(first, 'eve', 'administrator');
  const pat = await first.join('pat');
  const group = await first.chat.groups.create(pat, groupOf());
  const { token } = await sessions.login({ username: 'eve', password, deviceName: '' });

  /** Steps of the call until the role is taken away, and whether it has read of the service after that. */
  let left = Infinity;
  let hasRead = false;
  const step = async () => {
    left -= 1;
    if (left === 0) await admin.setRole(operator, { username: 'eve', role: 'member' });
  };
  const slow = storeOver(store, {
    read: async (requests, options) => {
      await step();
      hasRead ||= left <= 0 && isOfService(requests);
      return store.read(requests, options);
    },
    commit: async (commit, options) => {
      await step();
      return store.commit(commit, options);
    },
  });
  const { chat } = await startChat({ store: slow, sweep: 3_600_000 });
  const limits = new RequestLimits({ ...defaultLimits, calls: undefined }, Date.now);
  const cluster = { clock: new ServiceClock(machineClock(), true) } as RequestContext['cluster'];
  const base = { chat, limits, cluster, addresses: { servers: [], webServers: [] }, setLogLevel: () => true };

  const orphanedGroupWith = async (member: string) => {
    const username = `${member}owner`;
    const created = await first.chat.groups.create(
      await first.join(username),
      groupOf({ usernames: [member] }),
    );
    await admin.disable(operator, { username });
    return created;
  };

  let made = 0;
  for (const route of adminRoutes) {
    const { name, input } = route.method;
    if (route.kind !== 'unary' || forEverybody.includes(name)) continue;
    for (let steps = 1; ; steps += 1) {
      left = Infinity;
      const username = `sub${(made += 1)}`;
      const { conversationId } = await say(first.chat, await first.join(username), 'pat', 'rude');
      await reports.report(pat, { conversationId, seq: 1, reason: '' });
      if (name === 'ReleaseUsername') await admin.delete(operator, { username, freeName: false });
      await admin.setRole(operator, { username: 'eve', role: 'administrator' });
      const { id } = name === 'AssignGroupOwner' ? await orphanedGroupWith(username) : group;
      // Each method takes what it knows of it.
      const request = create(input, {
        username: name === 'AddAccount' ? `${username}x` : username,
        password,
        role: 4,
        pattern: '*',
        conversationId,
        seq: 1n,
        seqs: [1n],
        silenced: true,
        settings: { logDays: 100 + made },
        invitationId: 'A'.repeat(22),
        level: 'info',
        clientMessageId: username,
        time: timestampNow(),
        subject: { case: 'username', value: username },
        held: true,
        group: { case: 'conversationId', value: id },
        retentionDays: made,
      });
      [left, hasRead] = [steps, false];
      const call = new RequestContext(base, `Bearer ${token}`, undefined, () => '');
      const outcome = await reasonOf(route.handle(call, request));
      const what = `${name} after ${steps} steps`;
      await serviceReports.dismiss(operator, { conversationId, seq: 1 });
      // It was done before.
      if (left > 0) {
        // This server sends no mail.
        expect([what, outcome]).toEqual([what, name === 'SendTestMail' ? 'MAIL_OFF' : 'none']);
        break;
      }
      const mustFail = steps === 1 || (/^(List|Get)/.test(name) && hasRead);
      if (mustFail) expect([what, outcome]).toEqual([what, 'ADMINISTRATORS_ONLY']);
      // The log says in which order things were decided.
      const query = { username: '', actsOnly: true, pageSize: 20, pageToken: '' };
      const log = (await auditLog.list(operator, query)).items;
      const lost = log.findIndex(({ action, subject }) => action === 'account.role' && subject === 'eve');
      expect(lost).toBeGreaterThanOrEqual(0);
      expect([what, log.slice(0, lost).filter(({ actor }) => actor === 'eve')]).toEqual([what, []]);
    }
  }
});
