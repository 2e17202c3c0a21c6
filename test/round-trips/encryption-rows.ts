import { keyProof } from '../testkit/domain/encryption.js';
import { byId, defined, message, type Fixture } from './fixture.js';
import { routeClient, type RouteClient } from './route-client.js';
import { reads, writes, type Row } from './row.js';

const deviceOf = (deviceId: string) => ({ deviceId, keys: '{}', fallbackKey: '{}' });
const entryOf = (statement: string) => ({ statement, signature: 'signed' });
const identityOf = (identityId: string) => ({
  identityId,
  identity: '{}',
  secrets: '{}',
  keyProof,
  dehydrated: { device: deviceOf(`spare-${identityId}`), data: '{}' },
});
const channel = { title: 'Breach', usernames: ['ben'], entry: entryOf('first') };

async function setUp(f: Fixture, clients: readonly RouteClient[] = [f.ann, f.ben]): Promise<void> {
  await f.ann.setEncryptionPolicy({ allowed: true });
  for (const client of clients) {
    await client.putIdentity(identityOf('one'));
    await client.putDevice({ device: deviceOf('phone'), keyProof });
  }
}

/** Makes a request after Ann and Ben have set up encryption. */
function withKeys<T>(request: (f: Fixture) => T): (f: Fixture) => Promise<T> {
  return async (f) => setUp(f).then(() => request(f));
}

async function create(f: Fixture): Promise<{ conversationId: string; membersVersion: bigint }> {
  await setUp(f);
  const conversationId = defined((await f.ann.createEncryptedConversation(channel)).conversation).id;
  const { membersVersion } = await f.ann.getRoster({ conversationId });
  return { conversationId, membersVersion };
}

const itemsFor = (accountId = '') =>
  ['phone', 'spare-one'].map((inbox) => ({ accountId, inbox, content: '{}' }));

export const encryptionRows: readonly Row[] = [
  reads(
    'getEncryption',
    withKeys(() => ({})),
  ),
  writes('setEncryptionPolicy', [2, 2], () => ({ allowed: true })),
  writes('putIdentity: first', [2, 2], async (f) => setUp(f, []).then(() => identityOf('one'))),
  // One commit stores the notice about the reset.
  writes(
    'putIdentity: replacement',
    [4, 4],
    withKeys(() => ({ ...identityOf('two'), previousIdentityId: 'one' })),
  ),
  writes(
    'putSecrets',
    [2, 2],
    withKeys(() => ({ keyProof, secrets: 'new' })),
  ),
  writes(
    'putDevice',
    [2, 2],
    withKeys(() => ({ keyProof, device: deviceOf('laptop') })),
  ),
  writes(
    'putDehydratedDevice',
    [2, 2],
    withKeys(() => ({ ...identityOf('two'), previousDeviceId: 'spare-one' })),
  ),
  reads(
    'getKeys',
    withKeys(() => ({ usernames: ['ben'] })),
  ),
  writes(
    'putSignature',
    [2, 2],
    withKeys((f) => ({ keyProof, accountId: defined(f.accountIds[1]), signature: 'signed' })),
  ),
  reads(
    'getTrust',
    withKeys(() => ({ identityId: 'one' })),
  ),
  writes(
    'putTrust',
    [2, 2],
    withKeys(() => ({ keyProof, parts: [entryOf('{}')] })),
  ),
  writes(
    'advanceDevice',
    [2, 2],
    withKeys(() => ({ next: 'mark' })),
  ),
  writes('sendToInboxes', [2, 2], async (f) => ({
    ...(await create(f)),
    items: f.accountIds.flatMap(itemsFor),
  })),
  reads(
    'listInbox',
    withKeys(() => ({ inbox: 'phone' })),
  ),
  writes('deleteInboxItems', [2, 2], async (f) => {
    await setUp(f);
    await f.ann.sendToInboxes({ items: itemsFor(f.accountIds[0]) });
    const { items } = await f.ann.listInbox({ inbox: 'phone' });
    return { inbox: 'phone', itemIds: items.map(({ id }) => id) };
  }),
  writes('putBackupKeys', [2, 2], async (f) => {
    const { conversationId } = await create(f);
    return { keyProof, keys: [{ conversationId, keyId: 'key', data: '{}' }] };
  }),
  reads('listBackupKeys', async (f) => ({ ...(await create(f)), keyIds: ['key'] })),
  writes(
    'createEncryptedConversation',
    [4, 4],
    withKeys(() => channel),
  ),
  reads('getRoster', create),
  writes('appendToRoster', [3, 3], async (f) => {
    await setUp(f, [routeClient(() => f.node, f.logins.cat.token)]);
    return { ...(await create(f)), position: 1, entry: entryOf('second'), usernames: ['cat'] };
  }),
  writes('sendMessage: encrypted', [1, 2], async (f) => {
    const { conversationId, membersVersion } = await create(f);
    const encrypted = { ciphertext: '{}', membersVersion };
    await f.ann.sendMessage(message(byId(conversationId), { text: '', encrypted }));
    return message(byId(conversationId), { text: '', encrypted });
  }),
];
