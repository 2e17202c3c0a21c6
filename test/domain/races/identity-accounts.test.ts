// Accounts and their sign-in methods. A request's commit is on its way while a rival completes on another node.
import { randomBytes } from 'node:crypto';
import { assert, describe, expect, it } from 'vitest';
import type { ChatContext } from '../../../src/chat/context/chat-context.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import { partitions } from '../../../src/chat/tables/partitions.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { IdentityLinks } from '../../../src/features/identity/single-sign-on/identities/identity-links.js';
import { ProviderSessions } from '../../../src/features/identity/single-sign-on/oidc/provider-sessions.js';
import { SignInFlows, emptyFlow } from '../../../src/features/identity/single-sign-on/oidc/sign-in-flows.js';
import { TokenCipher } from '../../../src/features/identity/single-sign-on/oidc/token-cipher.js';
import { signInTables } from '../../../src/features/identity/single-sign-on/tables.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { startRaces } from '../../testkit/domain/races.js';
import { login, password, say } from '../../testkit/domain/test-chat.js';
import { appCode } from '../../testkit/external/authenticator-app.js';

describe('deleting an account', () => {
  it('leaves no profile when a node stops after another one has completed the deletion', async () => {
    const { chat, slow, store, ben, race } = await startRaces();
    await race(
      tables.profile,
      async () => slow.accounts.delete(ben, { password }),
      async () => {
        await chat.accounts.delete(ben, { password });
        await slow.close();
      },
    );
    expect(await store.count(partitions.user.of(ben.accountId))).toBe(0);
  });

  it('deletes the messages of two people who leave at once', async () => {
    const { chat, slow, store, ben, join, race } = await startRaces();
    const cat = await join('cat');
    const { conversationId } = await say(chat, ben, 'cat', 'Between us');
    await race(
      tables.info,
      async () => slow.accounts.delete(ben, { password }),
      async () => chat.accounts.delete(cat, { password }),
    );
    expect(await store.count(tables.message.range(conversationId))).toBe(0);
  });
});

it("a new password doesn't undo a new status", async () => {
  const { chat, slow, ben, race } = await startRaces();
  await race(
    tables.account,
    async () => slow.accounts.changePassword(ben, { oldPassword: password, newPassword: 'another one' }),
    async () => chat.profiles.set(ben, { status: 'Away' }),
  );
  expect(await chat.profiles.get([ben.accountId])).toMatchObject([{ status: 'Away' }]);
});

it("a rotation of the secrets doesn't lock out somebody whose two-factor authentication an admin has reset", async () => {
  const { chat, slow, clock, ben, race } = await startRaces();
  const { secret, setup } = await chat.secondFactors.startCodes(ben, '');
  await chat.secondFactors.confirmCodes(ben, { setup, code: appCode(secret, clock.now) });
  await race(
    tables.factors,
    async () => slow.secretRotation.run({ endSessions: false, resetTwoFactor: true }),
    async () => chat.administration.resetSecondFactor(operator, { username: 'ben' }),
  );
  expect(await reasonOf(login(chat, 'ben'))).toBe('none');
});

describe('single sign-on', () => {
  const who = { provider: 'work', issuer: 'https://id.example', subject: '1' };

  it('keeps one of two last links that are removed at once', async () => {
    const { context, slowContext, ann, race } = await startRaces();
    const links = new IdentityLinks(context);
    const link = { ...who, label: '', createTime: 1, username: '', admitted: true };
    for (const subject of ['1', '2']) await links.put(ann.accountId, { ...link, subject });
    const [one, other] = await links.of(ann.accountId);
    assert(one && other);
    const unlink = async (node: ChatContext, id: string) =>
      new IdentityLinks(node).remove(ann.accountId, id, (_, others) => {
        if (others.length === 0) throw new ChatError('LAST_WAY_IN');
      });
    await race(
      signInTables.link,
      async () => unlink(slowContext, one.id),
      async () => unlink(context, other.id),
    );
    expect(await links.of(ann.accountId)).toEqual([one]);
  });

  it('keeps no refresh token of a session that has ended', async () => {
    const { chat, slow, context, slowContext, ann, race } = await startRaces();
    const sessions = new ProviderSessions(context, chat.sessions);
    const token = (text: string) => ({ refreshToken: Buffer.from(text), refreshExpireTime: 0 });
    await sessions.note(ann.accountId, ann.sessionId, { ...who, sid: '', ...token('first') });
    const [session] = await sessions.all();
    assert(session);
    await race(
      signInTables.session,
      async () => new ProviderSessions(slowContext, slow.sessions).renew(session, token('next')),
      async () => sessions.end(session),
    );
    expect(await sessions.all()).toEqual([]);
  });

  it("doesn't lead a typed code to another sign-in that has drawn the same one", async () => {
    const { context, slowContext, race } = await startRaces();
    // Only the code is made of six bytes.
    const random = (count: number) => (count === 6 ? Buffer.alloc(count) : randomBytes(count));
    const flow = { ...emptyFlow, provider: 'work', kind: 'program', address: '', origin: '' } as const;
    const begin = async (node: ChatContext, deviceName: string) =>
      new SignInFlows({ ...node, random }).create({ ...flow, deviceName }, true);
    let typed = '';
    await race(
      signInTables.typedCode,
      async () => begin(slowContext, "A stranger's"),
      async () => ({ typed } = await begin(context, 'Mine')),
    );
    expect((await new SignInFlows(context).byTyped(typed)).record.deviceName).toBe('Mine');
  });

  it('can read the first refresh tokens of two nodes', async () => {
    const { context, slowContext, race } = await startRaces();
    const cipher = new TokenCipher(context);
    const sealed: Uint8Array[] = [];
    await race(
      signInTables.sealSecret,
      async () => sealed.push(await new TokenCipher(slowContext).close('late')),
      async () => sealed.push(await cipher.close('first')),
    );
    expect(await Promise.all(sealed.map(async (one) => cipher.open(one)))).toEqual(['first', 'late']);
  });
});
