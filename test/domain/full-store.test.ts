import { expect, it } from 'vitest';
import { OidcProvider } from '../../src/adapters/oidc/oidc-provider.js';
import { returnPath } from '../../src/features/identity/single-sign-on/oidc/sign-ins.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { operator } from '../testkit/domain/admin.js';
import { filesOnDisk, uploadTo } from '../testkit/domain/files.js';
import { login, password, say, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { IdentityProvider, clientId, clientSecret } from '../testkit/external/identity-provider.js';
import { fillable } from '../testkit/store/fillable.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

async function fillableStore() {
  const store = new MemoryStore();
  await raiseSchema(store);
  return { store, fill: fillable(store) };
}

it('starts, deletes and takes rights away', async () => {
  const { store, fill } = await fillableStore();
  const files = await filesOnDisk();
  const { chat: before, join } = await startChat({ store, files });
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  const { conversationId: direct, seq } = await say(before, ann, 'ben', 'hello');
  const file = await uploadTo(before, ann);
  const { id: conversationId } = await before.groups.create(ann, {
    title: 'Team',
    clientGroupId: '1',
    usernames: ['ben', 'cat'],
  });
  await before.groups.setRole(ann, { conversationId, username: 'ben', role: 'owner' });
  await before.profiles.set(ann, { status: 'at home' });
  fill();
  const { chat } = await startChat({ store, files });
  await expect(say(chat, ann, 'ben', 'more')).rejects.toThrow('full');
  await expect(chat.profiles.set(ann, { status: 'away' })).rejects.toThrow('full');
  const steps = {
    session: async () => chat.sessions.revoke(ann, (await login(chat, 'ann')).sessionId),
    passkeyLogin: () => chat.secondFactors.startPasskeyLogin({ host: 'chat.example', others: [] }),
    devices: () => chat.secondFactors.forgetDevices(ann),
    message: () => chat.messages.delete(ann, { conversationId: direct, seqs: [seq], forEveryone: true }),
    file: () => chat.files.delete(ann, file.id),
    status: () => chat.profiles.set(ann, { status: '' }),
    role: () => chat.groups.setRole(ann, { conversationId, username: 'ben', role: 'member' }),
    retention: () => chat.groups.update(ann, { conversationId, retentionDays: 7 }),
    member: () => chat.groups.removeMember(ann, { conversationId, username: 'ben', ban: true }),
    account: () => chat.accounts.delete(cat, { password }),
    group: () => chat.groups.delete(ann, conversationId),
    logout: () => chat.sessions.revoke(ben, ben.sessionId),
    disable: () => chat.administration.disable(operator, { username: 'ben' }),
  };
  const failures: string[] = [];
  for (const [name, step] of Object.entries(steps))
    await step().catch((error: unknown) => failures.push(`${name}: ${String(error)}`));
  expect(failures).toEqual([]);
});

it('signs somebody in through a provider', async () => {
  const origin = 'http://chat.example';
  const identity = await IdentityProvider.start([`${origin}${returnPath('work')}`]);
  const provider = new OidcProvider(
    {
      id: 'work',
      name: 'Example',
      issuer: identity.issuer,
      clientId,
      clientSecret,
      rules: {},
      admits: [],
      scopes: identity.settings.scopes,
      parameters: { prompt: 'consent' },
      usernameClaim: undefined,
      groupsClaim: 'groups',
      newAccounts: true,
      isExclusive: true,
      suspends: true,
      missingGroups: 'none',
      mostLeavers: 20,
    },
    silentLogger,
  );
  const { store, fill } = await fillableStore();
  const { chat } = await startChat({
    store,
    clock: { now: Date.now() },
    signIn: { providers: [provider], passwords: 'everybody' },
  });
  const signIn = async () => {
    identity.next = 'ann';
    const { ticket, url } = await chat.signIns.begin({
      provider: 'work',
      deviceName: '',
      address: '',
      origin,
    });
    const { code = '' } = await chat.signIns.back('work', (await identity.visit(url)).searchParams, '');
    return chat.signIns.finish({ ticket, code, username: '' });
  };
  await signIn();
  fill();
  expect(await signIn()).toMatchObject({ state: 'done' });
});
