// A request's commit is on its way while a rival completes on another node.
import { assert, describe, expect, it } from 'vitest';
import type { ChatContext } from '../../../src/chat/context/chat-context.js';
import type { Caller } from '../../../src/chat/context/types.js';
import { readIncarnation } from '../../../src/chat/store-access/incarnation.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { inviteeTables } from '../../../src/features/identity/email-invitations/tables.js';
import { encryptionTables } from '../../../src/features/identity/encryption-keys/tables.js';
import { IdentityLinks } from '../../../src/features/identity/single-sign-on/identities/identity-links.js';
import { SignInFlows, emptyFlow } from '../../../src/features/identity/single-sign-on/oidc/sign-in-flows.js';
import { signInTables } from '../../../src/features/identity/single-sign-on/tables.js';
import { mailTables } from '../../../src/features/messaging/notifications/email/mail-tables.js';
import { historyInbox } from '../../../src/model/content/encryption.js';
import { AcmeStore } from '../../../src/node/acme/acme-store.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { hour } from '../../testkit/domain/bots.js';
import { keyProof, setUpEncryption } from '../../testkit/domain/encryption.js';
import { importPeople, person } from '../../testkit/domain/invitations.js';
import { anyTable, startRaces } from '../../testkit/domain/races.js';
import { login, password } from '../../testkit/domain/test-chat.js';
import { appCode } from '../../testkit/external/authenticator-app.js';

describe('signing in', () => {
  it('keeps an authenticator app that is set up while remembered devices are forgotten', async () => {
    const { chat, slow, clock, ann, race } = await startRaces();
    const { secret, setup } = await chat.secondFactors.startCodes(ann, '');
    await race(
      tables.factors,
      async () => slow.secondFactors.forgetDevices(ann),
      async () => chat.secondFactors.confirmCodes(ann, { setup, code: appCode(secret, clock.now) }),
    );
    expect(await chat.secondFactors.isOn(ann.accountId)).toBe(true);
  });

  it('remembers both of two new browsers', async () => {
    const { chat, slow, ann, race } = await startRaces();
    const from = async (node: Chat, id: string, deviceName = '') => {
      const device = { client: 'browser', browser: '', system: '', id, network: '' } as const;
      await node.sessions.login({ username: 'ann', password, deviceName, device });
    };
    await race(
      tables.devices,
      async () => from(slow, 'laptop'),
      async () => from(chat, 'phone'),
    );
    await from(chat, 'phone', 'again');
    const again = (await chat.sessions.list(ann)).filter(({ deviceName }) => deviceName === 'again');
    expect(again.map(({ isNew = false }) => isNew)).toEqual([false]);
  });

  it("doesn't bring back a removed link to a provider", async () => {
    const { context, slowContext, ann, race } = await startRaces();
    const links = new IdentityLinks(context);
    const who = { issuer: 'https://id.example', subject: '1' };
    await links.put(ann.accountId, {
      ...who,
      provider: 'work',
      label: '',
      createTime: 1,
      username: '',
      admitted: true,
    });
    const link = await links.find(who);
    assert(link);
    await race(
      signInTables.link,
      async () => new IdentityLinks(slowContext).setAdmitted(link, false),
      async () => links.remove(ann.accountId, link.id, () => undefined),
    );
    expect(await links.of(ann.accountId)).toEqual([]);
  });

  it("uses a provider's ticket once", async () => {
    const { context, slowContext, race } = await startRaces();
    const flow = {
      ...emptyFlow,
      provider: 'work',
      kind: 'page',
      deviceName: '',
      address: '',
      origin: '',
    } as const;
    const { ticket } = await new SignInFlows(context).create(flow, false);
    const redeem = async (node: ChatContext) => {
      const flows = new SignInFlows(node);
      await flows.end(await flows.byTicket(ticket));
    };
    expect(
      await race(
        signInTables.flow,
        async () => redeem(slowContext),
        async () => redeem(context),
      ),
    ).toBe('SIGN_IN_ENDED');
  });
});

describe("an admin's decision", () => {
  const ben = { username: 'ben' };

  it('outlasts a password change that has failed', async () => {
    const { chat, slow, race, ben: caller } = await startRaces();
    const reason = await race(
      tables.account,
      async () => slow.accounts.changePassword(caller, { oldPassword: password, newPassword: 'another one' }),
      async () => chat.administration.silence(operator, { ...ben, silenced: true }),
      async () => chat.administration.setRole(operator, { ...ben, role: 'guest' }),
    );
    expect([reason, (await login(chat, 'ben')).guest]).toEqual(['CONTENDED', true]);
  });

  it('to enable an account outlasts the earlier one to disable it', async () => {
    const { chat, slow, race } = await startRaces();
    await race(
      tables.profile,
      async () => slow.administration.disable(operator, ben),
      async () => chat.administration.enable(operator, ben),
    );
    expect(await reasonOf(login(chat, 'ben'))).toBe('none');
  });

  it("to disable an account outlasts the account's creation", async () => {
    const { chat, slow, race } = await startRaces();
    const cat = { username: 'cat', password, role: undefined };
    const callers: Caller[] = [];
    await race(
      tables.profile,
      async () => slow.administration.create(operator, cat),
      async () => {
        await chat.administration.endSessions(operator, cat);
        callers.push(await login(chat, 'cat'));
        await chat.administration.disable(operator, cat);
      },
    );
    const [caller] = callers;
    assert(caller);
    expect(await reasonOf(chat.folders.create(caller, 'Work'))).toBe('SESSION_ENDED');
  });
});

describe('an email invitation', () => {
  const listed = async (chat: Chat) =>
    (await chat.emailInvitations.list(operator, {})).items.map(({ address, state }) => `${address} ${state}`);

  it('stays revoked while its account is being disabled', async () => {
    const { chat, slow, race } = await startRaces();
    const [id = ''] = await importPeople(chat, { cat: 'cat@x.org' });
    await chat.emailInvitations.invite(operator, { allWaiting: true });
    await race(
      inviteeTables.invitee,
      async () => slow.administration.disable(operator, { username: 'cat' }),
      async () => chat.emailInvitations.revoke(operator, id),
    );
    await chat.administration.enable(operator, { username: 'cat' });
    expect((await listed(chat)).join()).not.toContain('cat@x.org');
  });

  it('that is renewed is not pruned', async () => {
    const { chat, slow, clock, race } = await startRaces();
    const invite = async () =>
      chat.emailInvitations.invite(operator, { people: [person('cat@x.org')], resend: true });
    await invite();
    await chat.invitationSender.round();
    clock.now += 40 * 24 * hour;
    await race(inviteeTables.invitee, async () => slow.invitationSender.prune(), invite);
    expect(await listed(chat)).toEqual(['cat@x.org queued']);
  });

  it("doesn't replace an address that its person has confirmed", async () => {
    const { chat, slow, mail, race, confirmAddress } = await startRaces();
    await chat.emailInvitations.invite(operator, { people: [person('cat@x.org')] });
    await chat.invitationSender.round();
    const acceptance = { code: mail.linkTo('cat@x.org'), password, username: 'cat', displayName: '' };
    await race(
      mailTables.box,
      async () => slow.arrivals.accept(acceptance, ''),
      async () => confirmAddress(await login(chat, 'cat'), 'own@x.org'),
    );
    expect((await chat.mail.state(await login(chat, 'cat'))).address).toBe('own@x.org');
  });
});

describe('encryption keys', () => {
  const { identity, device } = encryptionTables;
  const start = async () => {
    const world = await startRaces();
    await setUpEncryption(world.chat, world.ann);
    return { ...world, own: async () => world.chat.encryptionKeys.own(world.ann) };
  };

  it('stay reset although the old identity stores its secrets', async () => {
    const { chat, slow, ann, race, own } = await start();
    const { identityId } = await own();
    await race(
      identity,
      async () => slow.encryptionKeys.putSecrets(ann, { keyProof, secrets: 'new' }),
      async () => setUpEncryption(chat, ann),
    );
    expect((await own()).identityId).not.toBe(identityId);
  });

  it('keep the latest secrets of a replaced identity', async () => {
    const { chat, slow, ann, race, own } = await start();
    await race(
      identity,
      async () => setUpEncryption(slow, ann),
      async () => chat.encryptionKeys.putSecrets(ann, { keyProof, secrets: 'new' }),
    );
    expect((await own()).replaced).toMatchObject([{ secrets: 'new' }]);
  });

  it("keep a replaced identity's history from the new identity", async () => {
    const { chat, slow, ann, race } = await start();
    const item = { accountId: ann.accountId, inbox: historyInbox, content: 'a key' };
    await race(
      identity,
      async () => setUpEncryption(slow, ann),
      async () => chat.inboxes.send(ann, '', [item]),
    );
    const itemIds = (await chat.inboxes.list(ann, historyInbox, '')).items.map(({ id }) => id);
    await chat.inboxes.delete(ann, { inbox: historyInbox, itemIds, keyProof });
    expect((await chat.inboxes.list(ann, historyInbox, '')).items).toHaveLength(1);
  });

  it("give a device's ID to one session", async () => {
    const { chat, slow, ann, race } = await start();
    const other = await login(chat, 'ann');
    const request = {
      device: { deviceId: 'same', keys: '{}', fallbackKey: '{}' },
      keyProof,
      requestsApproval: false,
    };
    const reason = await race(
      device,
      async () => slow.encryptionKeys.putDevice(other, request),
      async () => chat.encryptionKeys.putDevice(ann, request),
    );
    expect(reason).toBe('ENCRYPTION_INVALID');
  });
});

it.each<[string, (node: ChatContext) => Promise<string>]>([
  ["the store's identity", readIncarnation],
  ['the key of the ACME account', async ({ store }) => new AcmeStore(store).accountKey('https://ca.example')],
])('two nodes that create %s agree on it', async (_, provide) => {
  const { context, slowContext, store, race } = await startRaces();
  await store.commit({ checks: [], writes: [{ type: 'delete', key: tables.incarnation.key() }] });
  const values = new Set<string>();
  await race(
    anyTable,
    async () => values.add(await provide(slowContext)),
    async () => values.add(await provide(context)),
  );
  expect(values.size).toBe(1);
});
