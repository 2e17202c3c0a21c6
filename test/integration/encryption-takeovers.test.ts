// Admins and identity providers control accounts, but not their keys (G18).
import { expect, it } from 'vitest';
import { ciphertextsOf, probeKeys } from '../../robustness/clients/encryption/key-probe.js';
import { SignInClient } from '../../src/client/login/sign-in-client.js';
import { AdminClient } from '../../src/client/rpc/admin-client.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { IdentityProvider } from '../testkit/external/identity-provider.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Ann shares a channel with Ben, until `takeOver` returns someone else's device under his name. */
async function outcome(servers: string[], takeOver: () => Promise<EncryptingDevice>) {
  const ann = await EncryptingDevice.setUp(servers, 'ann');
  const { id } = await ann.encryption.createChannel({ title: 'Breach', usernames: ['ben'], history: 'all' });
  await ann.say(id, 'secret');
  const { folder, saved, client } = await takeOver();
  const laptop = await ann.recoverElsewhere();
  const attempts = await Promise.allSettled([
    laptop.encryption.openDirect('ben'),
    laptop.client.groups.addMembers({ conversationId: id, usernames: ['ben'] }),
  ]);
  return {
    attempts,
    opened: await probeKeys({ folder, ...saved }, client, await ciphertextsOf(ann.client, id)),
  };
}

const refused = { reason: { reason: 'ENCRYPTION_IDENTITY_CHANGED' } };
const safe = { attempts: [refused, refused], opened: [] };

it('someone who controls the identity provider gets no key', async () => {
  const provider = await IdentityProvider.start();
  const { address, webAddress } = await startServer({ sign_in: { providers: [provider.settings] } });
  provider.permit([`${webAddress}/sign-in/back/work`]);
  provider.next = 'ben';
  const servers = [address];
  const signIn = async () => {
    const signIns = SignInClient.of(clientOf(servers));
    const { ticket, url } = await signIns.begin({
      provider: 'work',
      deviceName: 'test',
      pageOrigin: webAddress,
    });
    const { headers } = await fetch(await provider.visit(url), { redirect: 'manual' });
    const code = headers.get('location').split('/').at(-1);
    const result = await signIns.finish({ ticket, code }, { deviceName: 'test' });
    if (result.state !== 'done') throw new Error(result.state);
    return EncryptingDevice.open({ ...result.saved, servers });
  };
  await (await signIn()).encryption.setUp();
  const takeOver = async () => {
    const impostor = await signIn();
    expect(await impostor.encryption.status()).toMatchObject({ state: 'locked' });
    await impostor.encryption.reset();
    return impostor;
  };
  expect(await outcome(servers, takeOver)).toMatchObject(safe);
});

it("an admin who gives a member's name to another account gets no key", async () => {
  const { address, configPath } = await startServer();
  const servers = [address];
  const admin = AdminClient.of(clientOf(servers).as((await signUp(servers, 'olga')).token));
  await new CommandLine(await temporaryFolder(), address).run([
    'admin',
    'role',
    'olga',
    'owner',
    '--config',
    configPath,
  ]);
  await EncryptingDevice.setUp(servers, 'ben');
  const takeOver = async () => {
    await admin.deleteAccount({ username: 'ben', freeName: true });
    return EncryptingDevice.setUp(servers, 'ben');
  };
  expect(await outcome(servers, takeOver)).toMatchObject(safe);
});
