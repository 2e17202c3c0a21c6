import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ciphertextsOf, probeKeys } from '../../robustness/clients/encryption/key-probe.js';
import { EncryptionService } from '../../src/api/holdfast/v1/encryption_pb.js';
import type { ComparedEmoji } from '../../src/client/encryption/approval.js';
import { grpcFileTransfer, grpcFiles } from '../../src/client/files/grpc-file-transfer.js';
import { BlockClient } from '../../src/client/rpc/block-client.js';
import { unary } from '../../src/client/rpc/service-client.js';
import type { Message } from '../../src/client/types.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { itLong } from '../testkit/runner/how-often.js';
import { rewoundService } from '../testkit/server/rewound-service.js';
import { startServer } from '../testkit/server/running-server.js';

async function team(history?: 'all', address?: string) {
  const servers = [address ?? (await startServer()).address];
  const ann = await EncryptingDevice.setUp(servers, 'ann');
  const ben = await EncryptingDevice.setUp(servers, 'ben');
  const request = { title: 'Breach', handle: 'breach', usernames: ['ben'], ...(history && { history }) };
  const { id } = await ann.encryption.createChannel(request);
  return { servers, ann, ben, id };
}

/** The texts that a device's keys open, if it gets all ciphertexts from a member. */
async function openedBy(
  { folder, saved, encryption }: EncryptingDevice,
  member: EncryptingDevice,
  id: string,
) {
  await encryption.close();
  return probeKeys({ folder, accountId: saved.accountId }, undefined, await ciphertextsOf(member.client, id));
}

const refusal = (reason: string) => expect.objectContaining({ reason }) as unknown;
const statesOf = (messages: readonly Message[]) => messages.map(({ encryption }) => encryption);

describe('messages', () => {
  it('are read by members, and are only a notice to a client without keys', async () => {
    const { servers, ann, ben, id } = await team();
    expect(await ann.say(id, 'The key is rotated')).toMatchObject({ text: 'The key is rotated' });
    await ben.say(id, '"Good" \\ 👍');
    expect(await ben.read(id)).toEqual(['The key is rotated', '"Good" \\ 👍']);
    expect(statesOf(await ann.messages(id))).toEqual(['confirmed', 'confirmed']);
    expect((await ben.client.getConversation({ handle: 'breach' })).lastMessage?.text).toBe('"Good" \\ 👍');

    const plain = clientOf(servers).as(ben.saved.token);
    const { items } = await plain.listMessages({ target: { conversationId: id }, pageSize: 1 });
    expect(items).toMatchObject([{ text: '🔒 Encrypted message', encryption: 'locked' }]);
    const sending = plain.sendMessage({ target: { conversationId: id }, text: 'oops', clientMessageId: '1' });
    await expect(sending).rejects.toEqual(refusal('ENCRYPTION_REQUIRED'));
  });

  itLong('can have the longest text, and are stored once however often they are sent', async () => {
    const { ann, ben, id } = await team();
    const request = { target: { conversationId: id }, text: 'é'.repeat(8_192), clientMessageId: 'once' };
    const [first, second] = [await ann.client.sendMessage(request), await ann.client.sendMessage(request)];
    expect(second.seq).toBe(first.seq);
    expect(await ben.read(id)).toEqual([request.text]);
    const other = ann.client.sendMessage({ ...request, text: 'other' });
    await expect(other).rejects.toEqual(refusal('CLIENT_MESSAGE_ID_REUSED'));
    await expect(ann.say(id, '\u0001'.repeat(16_000))).rejects.toEqual(refusal('TEXT_TOO_LONG'));
  });

  it('can be edited, quoted, answered in threads and deleted', async () => {
    const { ann, ben, id } = await team();
    const { seq } = await ann.say(id, 'first');
    const reply = await ben.say(id, 'in the thread', { threadSeq: seq });
    await ann.say(id, 'quotes the reply', { replyTo: reply.seq });
    await ann.say(id, 'names the reply', { threadSeq: reply.seq });
    const edit = { conversationId: id, seq };
    await ann.client.changes.edit({ ...edit, text: 'second', clientEditId: 'a' });
    await ann.client.changes.edit({ ...edit, text: 'third', base: { clientEditId: 'a' } });
    const stale = ann.client.changes.edit({ ...edit, text: 'fourth', base: { clientEditId: 'a' } });
    await expect(stale).rejects.toEqual(refusal('EDIT_CONFLICT'));
    expect(await ben.read(id)).toEqual(['third', 'in the thread', 'quotes the reply', 'names the reply']);
    expect((await ben.messages(id)).map(({ threadSeq }) => threadSeq)).toEqual([undefined, seq, seq, seq]);
    expect((await ben.client.changes.listVersions(edit)).map(({ text }) => text)).toEqual([
      'first',
      'second',
      'third',
    ]);
    await ann.client.deleteMessages({ conversationId: id, seqs: [seq], forEveryone: true });
    expect((await ben.messages(id))[0]).toMatchObject({ deleted: true, text: '' });
  });

  it('mention members, and can be urgent', async () => {
    const { ann, ben, id } = await team();
    const plain = await ann.say(id, 'Ask @Ben about @codename');
    expect(plain.mentions).toMatchObject([{ username: 'ben' }]);
    const urgent = await ann.say(id, 'Wake up', { content: { type: 'urgent', mode: 'any' } });
    expect(urgent.content).toMatchObject({ type: 'urgent', addressedCount: 1 });
    expect((await ben.messages(id))[1]).toMatchObject({ text: 'Wake up', content: { type: 'urgent' } });
  });

  itLong('arrive decrypted in the stream', async () => {
    const { ann, ben, id } = await team();
    const stop = new AbortController();
    let sent: Promise<Message> | undefined;
    const stream = ben.client.subscribe({
      kinds: ['group'],
      onState: () => void (sent = ann.say(id, 'live')),
    });
    const received = [];
    for await (const event of stream.events(stop.signal)) {
      if (event.type === 'message') received.push(event.message);
      if (received.length > 0) stop.abort();
    }
    expect(received).toMatchObject([{ text: 'live', encryption: 'confirmed' }]);
    await sent;
  });

  it('carry files under keys of their own', async () => {
    const { servers, ann, ben, id } = await team();
    const bytes = Buffer.from('secret '.repeat(100_000));
    const content = grpcFileTransfer.memory.wrap(bytes);
    const file = await grpcFiles(ann.client).upload({
      conversationId: id,
      name: 'dump.txt',
      clientFileId: 'f',
      content,
    });
    const { seq } = await ann.say(id, '', { fileIds: [file.id] });
    expect((await ben.messages(id))[0]).toMatchObject({ text: 'dump.txt', files: [{ size: bytes.length }] });
    const place = { conversationId: id, seq, fileId: file.id };
    const parts = [];
    for await (const part of grpcFiles(ben.client).download({ place })) parts.push(part);
    expect(Buffer.concat(parts).equals(bytes)).toBe(true);
    expect((await grpcFiles(ben.client).list({ conversationId: id })).items).toMatchObject([
      { files: [{ name: 'dump.txt' }] },
    ]);

    const unencrypted = await grpcFiles(clientOf(servers).as(ann.saved.token)).upload({
      name: 'a',
      clientFileId: 'g',
      content,
    });
    await expect(ann.say(id, '', { fileIds: [unencrypted.id] })).rejects.toEqual(
      refusal('ENCRYPTION_EXCLUDES'),
    );
  });

  it("don't each open a connection", async () => {
    const { address } = await startServer({ limits: { address_connections: 10 } });
    const { ann, ben, id } = await team(undefined, address);
    const texts = Array.from({ length: 12 }, (_, i) => `message ${i}`);
    for (const text of texts) await ann.say(id, text);
    expect(await ben.read(id)).toEqual(texts);
  });

  itLong('from several processes of one device are all readable', async () => {
    const { ann, ben, id } = await team();
    const processes = [ann, await ann.again(), await ann.again()];
    const texts = Array.from({ length: 9 }, (_, i) => `message ${i}`);
    await Promise.all(texts.map(async (text, i) => processes[i % 3].say(id, text)));
    expect((await ben.read(id)).toSorted()).toEqual(texts);
  });
});

describe('devices', () => {
  it('get no keys by signing in, and all of them with the recovery key', async () => {
    const { ann, ben, id } = await team();
    await ann.say(id, 'backed up');
    await ben.read(id);
    await ben.client.logOut();
    await ann.say(id, 'sent while Ben had no device');
    const laptop = await ben.signInElsewhere();
    expect((await laptop.encryption.status()).state).toBe('locked');
    expect(await laptop.read(id)).toEqual(['[locked]', '[locked]']);
    await expect(laptop.say(id, 'no')).rejects.toEqual(refusal('ENCRYPTION_DEVICE_UNAPPROVED'));
    await expect(laptop.encryption.recover(ann.recoveryKey)).rejects.toEqual(refusal('RECOVERY_KEY_WRONG'));

    await laptop.encryption.recover(` ${ben.recoveryKey.toLowerCase().replaceAll(' ', '-')}\n`);
    await ann.say(id, 'new');
    expect(await laptop.read(id)).toEqual(['backed up', 'sent while Ben had no device', 'new']);
    expect(statesOf(await laptop.messages(id))).toEqual(['historical', 'confirmed', 'confirmed']);
  });

  it("that come and go between two of somebody's messages can't decrypt the second", async () => {
    const { ann, ben, id } = await team();
    await ann.say(id, 'before');
    const borrowed = await ben.recoverElsewhere();
    expect(await borrowed.read(id)).toEqual(['before']);
    await ben.client.revokeSession(await borrowed.sessionId());
    await ann.say(id, 'after');
    expect(await openedBy(borrowed, ann, id)).toEqual(['before']);
    expect(await ben.read(id)).toEqual(['before', 'after']);
  });

  it.each([true, false])('are approved only if the emoji match: %s', async (matches) => {
    const { ann, ben, id } = await team();
    await ann.say(id, 'hello');
    const phone = await ben.signInElsewhere();
    const shown: (readonly ComparedEmoji[])[] = [];
    const compare = (answer: boolean) => async (emoji: readonly ComparedEmoji[]) => {
      shown.push(emoji);
      await eventually('both show emoji', () => shown.length === 2);
      return answer;
    };
    const requested = phone.encryption.requestApproval(compare(true));
    const waiting = async () =>
      (await ben.encryption.status()).devices.find(({ requestTime }) => requestTime);
    await eventually('the phone waits', async () => (await waiting()) !== undefined);
    const outcomes = await Promise.allSettled([
      requested,
      ben.encryption.approve((await waiting()).deviceId, compare(matches)),
    ]);
    expect(shown[0]).toHaveLength(7);
    expect(shown[0]).toEqual(shown[1]);
    const outcome = matches ? { status: 'fulfilled' } : { reason: refusal('APPROVAL_CANCELED') };
    expect(outcomes).toMatchObject([outcome, outcome]);
    expect(await phone.read(id)).toEqual([matches ? 'hello' : '[locked]']);
    expect(await waiting()).toBeUndefined();
  });

  it('continue as a new device if their database is lost', async () => {
    const { ann, ben, id } = await team();
    await ann.say(id, 'before');
    await ben.read(id);
    await rm(join(ben.folder, 'keys', ben.saved.accountId, 'database'));
    await ann.say(id, 'meanwhile');
    const restarted = await ben.again();
    await restarted.say(id, 'after');
    expect(await restarted.read(id)).toEqual(['before', 'meanwhile', 'after']);
    expect(await ann.read(id)).toEqual(['before', 'meanwhile', 'after']);
  });

  it('keep their keys if the program replaces the global IndexedDB', async () => {
    const { ann, ben, id } = await team();
    await ann.say(id, 'before');
    Reflect.set(globalThis, 'indexedDB', Reflect.construct(Reflect.get(globalThis, 'IDBFactory'), []));
    await expect(ann.say(id, 'refused')).rejects.toThrow('IndexedDB was replaced');
    await ann.say(id, 'after');
    const restarted = await ann.again();
    await restarted.say(id, 'after a restart');
    expect(statesOf(await restarted.messages(id))).toEqual(['confirmed', 'confirmed', 'confirmed']);
    expect(await (await ben.again()).read(id)).toEqual(['before', 'after', 'after a restart']);
  });

  it('that are stolen lead to new keys, which others must accept', async () => {
    const { ann, ben, id } = await team();
    const stolen = await ben.recoverElsewhere();
    await ann.say(id, 'before');
    const oldKey = ben.recoveryKey;
    ben.recoveryKey = await ben.encryption.reportStolen(await stolen.sessionId());
    await expect(ann.say(id, 'blocked')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    await (await ben.recoverElsewhere()).say(id, 'it was me');
    expect(statesOf(await ann.messages(id))).toEqual(['confirmed', 'untrusted']);
    const [member] = await ann.encryption.members(id);
    expect(member).toMatchObject({ username: 'ben', standing: 'changed', needsDecision: true });
    await ann.encryption.confirm(id, member);
    await ann.say(id, 'after');
    expect(statesOf(await ann.messages(id))).toEqual(['confirmed', 'confirmed', 'confirmed']);

    const next = await ben.signInElsewhere();
    await expect(next.encryption.recover(oldKey)).rejects.toEqual(refusal('RECOVERY_KEY_WRONG'));
    await next.encryption.recover(ben.recoveryKey);
    expect(await next.read(id)).toEqual(['before', 'it was me', 'after']);
  });

  itLong('keep the history if somebody with the password resets the keys', async () => {
    const { ann, ben, id } = await team();
    await ann.say(id, 'before');
    await ben.read(id);
    const intruder = await ben.signInElsewhere();
    await intruder.encryption.reset();
    expect(await intruder.read(id)).toEqual(['[missingKey]']);
    expect((await ben.encryption.status()).state).toBe('replaced');
    await expect(ann.say(id, 'blocked')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    await ann.encryption.exclude(id, (await ann.encryption.members(id))[0]);
    await ann.say(id, 'without Ben');
    expect(await intruder.read(id)).toEqual(['[missingKey]', '[missingKey]']);

    ben.recoveryKey = await ben.encryption.reportStolen(await intruder.sessionId());
    expect(await (await ben.recoverElsewhere()).read(id)).toEqual(['before', '[missingKey]']);
  });

  itLong('get everything back with the earlier recovery key, even what no device had fetched', async () => {
    const { servers, ann, ben, id } = await team('all');
    await ann.say(id, 'shared as history');
    await ann.say(id, 'also history');
    await (await ann.recoverElsewhere()).say(id, 'from another device');
    const cleo = await EncryptingDevice.setUp(servers, 'cleo');
    await ben.client.groups.addMembers({ conversationId: id, usernames: ['cleo'] });
    await ann.say(id, 'waiting');
    const all = ['shared as history', 'also history', 'from another device', 'waiting'];
    const intruder = await cleo.signInElsewhere();
    await intruder.client.revokeOtherSessions();
    await intruder.encryption.reset();
    expect(await intruder.read(id)).toEqual(all.map(() => '[missingKey]'));

    const laptop = await cleo.signInElsewhere();
    expect(await laptop.encryption.status()).toMatchObject({ state: 'locked', keylessReset: {} });
    await expect(laptop.encryption.recover(cleo.recoveryKey)).rejects.toEqual(
      refusal('RECOVERY_KEY_REPLACED'),
    );
    expect((await laptop.read(id)).at(-1)).toBe('waiting');
    laptop.recoveryKey = await laptop.encryption.reportStolen(await intruder.sessionId());
    expect(await (await laptop.recoverElsewhere()).read(id)).toEqual(all);
  });

  itLong('are asked for a new recovery key after finding the earlier one', async () => {
    const { ann, ben, id } = await team();
    await ann.say(id, 'earlier');
    const newer = await (await ben.signInElsewhere()).encryption.reset();
    const laptop = await ben.signInElsewhere();
    await expect(laptop.encryption.recover(ben.recoveryKey)).rejects.toEqual(
      refusal('RECOVERY_KEY_REPLACED'),
    );
    await laptop.encryption.recover(newer);
    expect(await laptop.encryption.status()).toMatchObject({ state: 'ready', lacksRecoveryKey: true });
    laptop.recoveryKey = await laptop.encryption.replaceRecoveryKey();
    expect((await laptop.encryption.status()).lacksRecoveryKey).toBe(false);
    expect(await (await laptop.recoverElsewhere()).read(id)).toEqual(['earlier']);
  });

  itLong('back up their keys again after a reset', async () => {
    const { ann, id } = await team();
    await ann.say(id, 'only on this device');
    await (await ann.signInElsewhere()).encryption.reset();
    ann.recoveryKey = await ann.encryption.reset();
    expect(await (await ann.recoverElsewhere()).read(id)).toEqual(['only on this device']);
  });

  it("aren't stopped by malformed items in their inboxes", async () => {
    const { ann, ben, id } = await team();
    const { devices } = await ben.encryption.status();
    const nested = `{"type":"m.room.encrypted","content":${'['.repeat(12_000)}${']'.repeat(12_000)}}`;
    const items = [nested, 'null', '{"type":"m.room.encrypted","content":{"a":"\\ud800"}}'].flatMap(
      (content) =>
        [devices[0].deviceId, 'history'].map((inbox) => ({ accountId: ben.saved.accountId, inbox, content })),
    );
    const request = unary(EncryptionService.method.sendToInboxes, { conversationId: id, items });
    await ann.client.extend((failover) => failover.repeat(request));
    await ann.say(id, 'still arrives');
    expect(await ben.read(id)).toEqual(['still arrives']);
  });

  itLong('share a verification, and show both people the same safety number', async () => {
    const { ann, ben } = await team();
    const seen = await ann.encryption.person('Ben');
    expect(seen).toMatchObject({
      isVerified: false,
      deviceCount: 1,
      safetyNumber: expect.stringMatching(/^(\d{5} ?){12}$/) as unknown,
    });
    expect((await ben.encryption.person('ann')).safetyNumber).toBe(seen.safetyNumber);
    await ann.encryption.verify(seen);
    expect(await (await ann.recoverElsewhere()).encryption.person('ben')).toMatchObject({ isVerified: true });
    await ben.encryption.reset();
    expect(await ann.encryption.person('ben')).toMatchObject({ isVerified: false, hasChanged: true });
  });
});

describe('members', () => {
  it.each([
    ['all', ['old', 'new']],
    [undefined, ['new']],
  ] as const)('who are added read the history that the channel allows: %s', async (history, expected) => {
    const { servers, ann, ben, id } = await team(history);
    await ann.say(id, 'old');
    await signUp(servers, 'dan');
    const addDan = ben.client.groups.addMembers({ conversationId: id, usernames: ['dan'] });
    await expect(addDan).rejects.toEqual(refusal('ENCRYPTION_KEYS_MISSING'));
    const cleo = await EncryptingDevice.setUp(servers, 'cleo');
    await ben.client.groups.addMembers({ conversationId: id, usernames: ['cleo'] });
    await ann.say(id, 'new');
    await cleo.client.logOut();
    const laptop = await cleo.recoverElsewhere();
    expect(await laptop.read(id)).toEqual(expected);
    expect(await (await cleo.recoverElsewhere()).read(id)).toEqual(expected);
    await laptop.say(id, 'thanks');
    expect((await ann.messages(id)).at(-1)).toMatchObject({ text: 'thanks', encryption: 'confirmed' });
  });

  it.each(['member', 'device'])(
    "who get the history between two of somebody's messages can't decrypt the second once the %s is gone",
    async (gone) => {
      const { servers, ann, ben, id } = await team('all');
      await ann.say(id, 'before');
      const cleo = await EncryptingDevice.setUp(servers, 'cleo');
      await ben.client.groups.addMembers({ conversationId: id, usernames: ['cleo'] });
      expect(await cleo.read(id)).toEqual(['before']);
      if (gone === 'member') await cleo.client.groups.leave(id);
      else await clientOf(servers).as(cleo.saved.token).logOut();
      await ann.say(id, 'after');
      expect(await openedBy(cleo, ann, id)).toEqual(['before']);
    },
  );

  itLong(
    "whom a sender leaves out can't read on with the history that another member gives them",
    async () => {
      const { servers, ann, ben, id } = await team('all');
      const dan = await EncryptingDevice.setUp(servers, 'dan');
      await ann.client.groups.addMembers({ conversationId: id, usernames: ['dan'] });
      await dan.say(id, 'hello');
      await ben.encryption.reportStolen(await (await ben.recoverElsewhere()).sessionId());
      const benFor = async ({ encryption }: EncryptingDevice) =>
        (await encryption.members(id)).find(({ username }) => username === 'ben');
      await ann.encryption.exclude(id, await benFor(ann));
      await ann.say(id, 'before');
      await dan.encryption.confirm(id, await benFor(dan));
      await dan.say(id, 'welcome back');
      await ann.say(id, 'after');
      expect(await ben.read(id)).toEqual(['hello', 'before', 'welcome back', '[missingKey]']);
    },
  );

  itLong("who are added again with a key that a device doesn't accept aren't left out silently", async () => {
    const { servers, ann, ben, id } = await team();
    const cleo = await EncryptingDevice.setUp(servers, 'cleo');
    const addition = { conversationId: id, usernames: ['cleo'] };
    await ann.client.groups.addMembers(addition);
    await ann.client.groups.removeMember({ conversationId: id, username: 'cleo' });
    await ben.client.groups.addMembers(addition);
    await ben.encryption.reset();
    await ann.encryption.accept(await ann.encryption.person('ben'));
    await expect(ann.say(id, 'blocked')).rejects.toEqual(refusal('ENCRYPTION_CONFIRMATION_NEEDED'));
    const asked = (await ann.encryption.members(id)).filter(({ needsDecision }) => needsDecision);
    expect(asked).toMatchObject([{ username: 'cleo', standing: 'unannounced' }]);
    await ann.encryption.confirm(id, asked[0]);
    await ann.say(id, 'welcome back');
    expect(await cleo.read(id)).toEqual(['welcome back']);
  });

  it('have one encrypted direct conversation beside the plain one, as equals', async () => {
    const { ann, ben } = await team();
    await ann.client.sendMessage({ target: { username: 'ben' }, text: 'plain', clientMessageId: '1' });
    const { id } = await ann.encryption.openDirect('ben');
    expect((await ben.encryption.openDirect('ann')).id).toBe(id);
    const { seq } = await ben.say(id, 'secret');
    expect(await ann.read(id)).toEqual(['secret']);
    await BlockClient.of(ann.client).report({ conversationId: id, seq, reason: '' });
    expect((await ben.client.getConversation({ conversationId: id })).group?.reportCount).toBeUndefined();
    const { groups } = ann.client;
    for (const change of [
      async () => groups.removeMember({ conversationId: id, username: 'ben' }),
      async () => groups.update({ conversationId: id, title: 'Mine' }),
      async () => groups.delete(id),
    ])
      await expect(change()).rejects.toEqual(refusal('ENCRYPTION_EXCLUDES'));
    const deletion = ann.client.deleteMessages({ conversationId: id, seqs: [seq], forEveryone: true });
    await expect(deletion).rejects.toEqual(refusal('NOT_THE_SENDER'));
  });
});

itLong(
  'after a restore that undoes a reset, the next reset keeps the keys that were never fetched',
  async () => {
    const service = await rewoundService();
    const { ann, ben, id } = await team(undefined, service.address);
    await ann.say(id, 'only in the dehydrated inbox');
    await service.backUp();
    await ben.encryption.reset();
    await service.restore('--no-sessions');
    await service.serve('restored');

    const again = await EncryptingDevice.open((await ben.signInElsewhere()).saved, ben.folder);
    await expect(again.encryption.recover(ben.recoveryKey)).rejects.toEqual(
      refusal('ENCRYPTION_IDENTITY_RETIRED'),
    );
    again.recoveryKey = await again.encryption.reset();
    expect(await (await again.recoverElsewhere()).read(id)).toEqual(['only in the dehydrated inbox']);
  },
);

itLong(
  "after a restore that undoes its reset, a device that signs out can't decrypt later messages",
  async () => {
    const service = await rewoundService();
    const { servers, ann, ben, id } = await team(undefined, service.address);
    const laptop = await ben.signInElsewhere();
    await service.backUp();
    await laptop.encryption.recover(ben.recoveryKey);
    await laptop.encryption.reset();
    await service.restore();
    await service.serve('restored');

    await ann.say(id, 'before');
    await ben.read(id);
    expect(await laptop.read(id)).toEqual(['before']);
    await clientOf(servers).as(laptop.saved.token).logOut();
    await ann.say(id, 'after');
    expect(await openedBy(laptop, ann, id)).toEqual(['before']);
  },
);

itLong(
  'after a restore, new messages reach members, but neither a removed member nor a signed-out device',
  async () => {
    const service = await rewoundService();
    const { servers, ann, ben, id } = await team(undefined, service.address);
    const cleo = await EncryptingDevice.setUp(servers, 'cleo');
    const phone = await ann.recoverElsewhere();
    await ann.encryption.status();
    await ann.client.groups.addMembers({ conversationId: id, usernames: ['cleo'] });
    await ann.say(id, 'kept');
    await service.backUp();
    await ann.client.groups.removeMember({ conversationId: id, username: 'cleo' });
    await ann.client.revokeSession(await phone.sessionId());
    await ann.encryption.status();
    await ann.say(id, 'lost');
    await service.restore();
    await service.serve('restored');

    await ann.say(id, 'new');
    await ben.say(id, 'from Ben, who never saw the removal');
    const all = ['kept', 'new', 'from Ben, who never saw the removal'];
    expect(await ben.read(id)).toEqual(all);
    expect(await ann.read(id)).toEqual(all);
    expect(await cleo.read(id)).toEqual(['kept', '[missingKey]', '[missingKey]']);
    expect(await ben.encryption.members(id)).toContainEqual(
      expect.objectContaining({ username: 'cleo', standing: 'removed' }),
    );
    await expect(phone.read(id)).rejects.toEqual(refusal('SESSION_ENDED'));
  },
);
