// What is routine during a security incident: resets, stolen keys and restored computers (G18).
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Code } from '@connectrpc/connect';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ciphertextsOf } from '../../robustness/clients/encryption/key-probe.js';
import type { GetConversationResponse } from '../../src/api/holdfast/v1/conversation_pb.js';
import type {
  GetKeysResponse,
  GetRosterResponse,
  GetTrustResponse,
  ListInboxResponse,
} from '../../src/api/holdfast/v1/encryption_pb.js';
import { standingText } from '../../src/client-node/encryption-text.js';
import { ClientError } from '../../src/client/client-error.js';
import type { Device as Keys } from '../../src/client/encryption/device.js';
import { keyIdsIn } from '../../src/client/encryption/key-sources.js';
import { SharedTrust } from '../../src/client/encryption/shared-trust.js';
import type { Trust } from '../../src/client/encryption/trust.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { keysOf, mockedTeam, rosterOf } from '../testkit/client/mocked-team.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

type Device = EncryptingDevice;

const server = shared(async () => startServer());
const mocked = async (history?: 'all') => mockedTeam(server().address, history);
const changed = { reason: 'ENCRYPTION_IDENTITY_CHANGED' };
const undecided = { reason: 'ENCRYPTION_CONFIRMATION_NEEDED' };

const decide = async (how: 'verify' | 'accept', { encryption }: Device, { saved }: Device) =>
  encryption[how](await encryption.person(saved.username));
const add = async ({ client }: Device, conversationId: string, { saved }: Device) =>
  client.groups.addMembers({ conversationId, usernames: [saved.username] });
const direct = async ({ encryption }: Device, { saved }: Device) => encryption.openDirect(saved.username);
const standing = async ({ encryption }: Device, id: string, { saved }: Device) =>
  (await encryption.members(id)).find(({ accountId }) => accountId === saved.accountId)?.standing;
const lastIn = async (device: Device, id: string) => (await device.messages(id)).at(-1);
const takeOver = async (victim: Device) => (await victim.signInElsewhere()).encryption.reset();
const fileOf = ({ folder, saved }: Device, name: string) => join(folder, 'keys', saved.accountId, name);
const withheld = (response: GetTrustResponse) => (response.parts = []);

describe("someone who has only a colleague's password", () => {
  it('is admitted in no way by a new device, until the user decides on any device', async () => {
    const { ann, ben, id, inboxItems } = await mocked();
    const board = await ann.encryption.createChannel({ title: 'Board', history: 'all' });
    await ann.say(board.id, 'earlier');
    await takeOver(ben);
    const laptop = await ann.recoverElsewhere();
    await expect(direct(laptop, ben)).rejects.toMatchObject(changed);
    await expect(add(laptop, board.id, ben)).rejects.toMatchObject(changed);
    await expect(add(laptop, id, ben)).rejects.toMatchObject(changed);
    const channel = { title: 'New', usernames: [ben.saved.username] };
    await expect(laptop.encryption.createChannel(channel)).rejects.toMatchObject(changed);
    expect(inboxItems().filter(({ accountId }) => accountId === ben.saved.accountId)).toEqual([]);
    await decide('accept', ann, ben);
    expect(await standing(laptop, id, ben)).toBe('trusted');
  });

  it("is still noticed after the user's own keys were reset with a password too", async () => {
    const { ann, ben } = await mocked();
    await decide('verify', ann, ben);
    await Promise.all([takeOver(ann), takeOver(ben)]);
    const laptop = await ann.signInElsewhere();
    await expect(laptop.encryption.recover(ann.recoveryKey)).rejects.toMatchObject({
      reason: 'RECOVERY_KEY_REPLACED',
    });
    laptop.recoveryKey = await laptop.encryption.reset();
    await expect(direct(await laptop.recoverElsewhere(), ben)).rejects.toThrow(
      /had verified.*outside Holdfast/,
    );
  });

  it('is noticed from what version 0.5.0 has: a pinned key, a verification or a roster', async () => {
    const { ann, ben, eve, id, rewrites } = await mocked();
    await decide('verify', ann, eve);
    await rm(fileOf(ann, 'trust'));
    rewrites.set('GetTrust', (response: object) => Object.assign(response, { parts: [], current: false }));
    await Promise.all([takeOver(ben), takeOver(eve)]);
    await expect(direct(ann, ben)).rejects.toMatchObject(changed);
    const laptop = await ann.recoverElsewhere();
    await expect(direct(laptop, eve)).rejects.toMatchObject({ ...changed, wasVerified: true });
    expect(await standing(laptop, id, ben)).toBe('changed');
    await expect(direct(laptop, ben)).rejects.toMatchObject(changed);
  });
});

it('a device that trusts a key stops sending once another device disagrees', async () => {
  const { ann, eve, unreachable } = await mocked();
  unreachable.add('PutTrust');
  await ann.encryption.person(eve.saved.username);
  unreachable.clear();
  await takeOver(eve);
  const phone = await ann.recoverElsewhere();
  const { id } = await direct(phone, eve);
  await phone.say(id, 'before');
  await ann.encryption.members(id);
  await expect(phone.say(id, 'after')).rejects.toMatchObject(undecided);
});

describe('verifying again after a theft', () => {
  /** Changes the trust list on a stolen device, which Ann then reports. */
  async function plant(ann: Device, trust: Trust): Promise<void> {
    const thief = await ann.recoverElsewhere();
    const { device } = thief.encryption as unknown as { device: Keys };
    await device.run({}, async () => {
      await device.set('trust', { trust });
      await new SharedTrust(device).update(() => ({}));
    });
    ann.recoveryKey = await ann.encryption.reportStolen(await thief.sessionId());
  }

  it('repairs a wrong name on all devices', async () => {
    const { ann, ben, eve } = await mocked();
    const { key } = await ben.encryption.person(eve.saved.username);
    await plant(ann, {
      [eve.saved.accountId]: { username: 'x', naming: 7, keys: { [key]: 1 }, verified: true },
    });
    const laptop = await ann.recoverElsewhere();
    await expect(direct(laptop, eve)).rejects.toMatchObject(changed);
    await expect(decide('accept', ann, eve)).rejects.toThrow('by another name');
    await decide('verify', ann, eve);
    const { id } = await direct(laptop, eve);
    await eve.say(id, 'hello');
    expect(await (await ann.recoverElsewhere()).read(id)).toEqual(['hello']);
  });

  it("takes the person's name away from another account", async () => {
    const { ann, ben, eve, rewrites } = await mocked();
    const { key } = await ben.encryption.person(eve.saved.username);
    const { username } = ben.saved;
    await plant(ann, { [eve.saved.accountId]: { username, naming: 7, keys: { [key]: 1 }, verified: true } });
    await decide('verify', ann, ben);
    const impostor = { ...(await keysOf(eve)), username };
    rewrites.set('GetKeys', (response: GetKeysResponse) => (response.people = [impostor]));
    await expect(direct(ann, ben)).rejects.toMatchObject(changed);
  });

  it('repairs a counter that is as high as it can be', async () => {
    const { ann, ben, id } = await mocked();
    const keys = { planted: Number.MAX_SAFE_INTEGER };
    await plant(ann, { [ben.saved.accountId]: { username: ben.saved.username, keys, verified: true } });
    expect(String(ann.errors.splice(0))).toContain('damaged or forged');
    await decide('verify', ann, ben);
    await ann.say(id, 'secret two');
    expect(await (await ann.recoverElsewhere()).encryption.members(id)).toMatchObject([{ isVerified: true }]);
  });
});

describe('a server', () => {
  it("can't open another conversation by showing the user under the chosen name", async () => {
    const { ann, ben, eve, rewrites } = await mocked();
    const withEve = await direct(ann, eve);
    const { accountId } = ann.saved;
    const { username } = ben.saved;
    rewrites.set('GetKeys', ({ people }: GetKeysResponse) => {
      for (const one of people) if (one.accountId === accountId) one.username = username;
    });
    const laptop = await ann.recoverElsewhere();
    const own = await keysOf(laptop);
    rewrites.set('GetKeys', (response: GetKeysResponse) => (response.people = [own]));
    rewrites.set('CreateEncryptedConversation', ({ conversation }: GetConversationResponse) =>
      Object.assign(conversation ?? {}, { id: withEve.id }),
    );
    await expect(direct(laptop, ben)).rejects.toMatchObject({ reason: 'ENCRYPTION_MISMATCH' });
  });

  it("can't give one contact's name to another, even if the user accepts", async () => {
    const { ann, ben, eve, rewrites } = await mocked();
    await decide('verify', ann, eve);
    const impostor = { ...(await keysOf(eve)), username: ben.saved.username };
    rewrites.set('GetKeys', (response: GetKeysResponse) => (response.people = [impostor]));
    expect(await ann.encryption.person(ben.saved.username)).toMatchObject({ isVerified: false });
    await expect(decide('accept', ann, ben)).rejects.toThrow('by another name');
    await expect(direct(ann, ben)).rejects.toMatchObject(changed);
    rewrites.clear();
    await direct(ann, eve);
  });

  it("can't undo a pinned key with forged, older or missing trust", async () => {
    const { ann, ben, rewrites } = await mocked();
    let older: GetTrustResponse['parts'] = [];
    rewrites.set('GetTrust', ({ parts }: GetTrustResponse) => (older = parts));
    const stolen = await keysOf(ben);
    await ben.encryption.reset();
    const person = await ann.encryption.person(ben.saved.username);
    rewrites.clear();
    await ann.encryption.accept(person);
    const forged = older.map((part) => ({
      ...part,
      statement: part.statement.replace('":1}', `":3,"${person.key}":2}`),
    }));
    expect(forged).not.toEqual(older);
    rewrites.set('GetKeys', (response: GetKeysResponse) => (response.people = [stolen]));
    for (const parts of [older, forged, []]) {
      rewrites.set('GetTrust', (response: GetTrustResponse) => (response.parts = parts));
      await expect(direct(ann, ben)).rejects.toMatchObject(changed);
      const reported = [...new Set(ann.errors.splice(0).map(String))];
      expect(reported).toEqual(parts === forged ? [expect.stringContaining('damaged or forged')] : []);
    }
  });

  it("can't spread a key by hiding the trust from one device", async () => {
    const { ann, ben, rewrites } = await mocked();
    await takeOver(ben);
    rewrites.set('GetTrust', withheld);
    const laptop = await ann.recoverElsewhere();
    expect(await laptop.encryption.person(ben.saved.username)).toMatchObject({ hasChanged: false });
    rewrites.clear();
    for (const device of [laptop, ann]) await expect(direct(device, ben)).rejects.toMatchObject(changed);
  });

  it.each(['hides', 'replaces'])(
    "that %s a statement is noticed in another member's message",
    async (how) => {
      const { ann, ben, eve, id, rewrites } = await mocked();
      const { members } = await rosterOf(ben, id);
      await ben.say(id, 'before');
      await add(ben, id, eve);
      await ben.say(id, 'after');
      rewrites.set('GetRoster', (roster: GetRosterResponse) => {
        for (const entry of roster.entries) entry.statement = '{}';
        Object.assign(roster, { members }, how === 'hides' && { entries: [], length: 1 });
      });
      expect((await ann.messages(id)).map(({ encryption }) => encryption)).toEqual([
        'confirmed',
        'confirmed',
        'diverged',
      ]);
    },
  );
});

describe('replaced keys', () => {
  it("don't make a thief's admission valid for other devices", async () => {
    const { ann, ben, eve, id, rewrites } = await mocked();
    const thief = await ben.recoverElsewhere();
    await add(thief, id, eve);
    await ben.encryption.reportStolen(await thief.sessionId());
    expect(await standing(ann, id, ben)).toBe('changed');
    const laptop = await ann.recoverElsewhere();
    await laptop.encryption.confirm(id, await laptop.encryption.person(ben.saved.username));
    for (const device of [ann, laptop, await ann.recoverElsewhere()])
      expect(await standing(device, id, eve)).toBe('unannounced');

    // The server hides Eve from the device that states the new key.
    rewrites.set('GetRoster', (roster: GetRosterResponse) => {
      roster.members = roster.members.filter(({ accountId }) => accountId !== eve.saved.accountId);
    });
    await ann.encryption.members(id);
    rewrites.clear();
    expect(await standing(await ann.recoverElsewhere(), id, eve)).toBe('removed');
  });

  it('wait for the decision about an excluded member, and the member list says so', async () => {
    const { ann, ben, eve, id } = await mocked();
    await add(ben, id, eve);
    await ben.encryption.reset();
    await decide('accept', ann, ben);
    const listedEve = async () => {
      const [one] = (await ann.encryption.members(id)).filter(
        ({ username }) => username === eve.saved.username,
      );
      return one;
    };
    await ann.encryption.exclude(id, await listedEve());
    expect(standingText(await listedEve())).toMatch(/you send without them.*other members' new keys/);
    await ann.encryption.confirm(id, await listedEve());
    expect(await listedEve()).not.toHaveProperty('delaysKeyChanges');
  });

  it("of the person who added everyone raise no question on a member's next device", async () => {
    const { ann, ben, eve } = await mocked();
    const { id } = await ann.encryption.createChannel({ title: 'Later' });
    for (const one of [ben, eve]) await add(ann, id, one);
    for (const one of [ben, eve]) await one.encryption.members(id);
    await ann.encryption.reset();
    for (const { encryption } of [ben, eve])
      await encryption.confirm(id, await encryption.person(ann.saved.username));
    expect(await standing(await eve.recoverElsewhere(), id, ben)).toBe('trusted');
  });

  it("of all members work for a newcomer, but only after that person's decision", async () => {
    const { ann, ben, eve, id } = await mocked();
    await ben.read(id);
    await Promise.all([ann.encryption.reset(), ben.encryption.reset()]);
    await Promise.all([decide('verify', ann, ben), decide('verify', ben, ann)]);
    for (const one of [ann, ben]) await one.say(id, 'new keys');
    await add(ann, id, eve);
    await ann.say(id, 'welcome');
    expect(await lastIn(eve, id)).toMatchObject({ encryption: 'untrusted' });
    await expect(eve.say(id, 'no')).rejects.toMatchObject(undecided);
    for (const one of [ann, ben]) await decide('verify', eve, one);
    await eve.say(id, 'thanks');
    expect(await lastIn(ben, id)).toMatchObject({ text: 'thanks', encryption: 'confirmed' });

    const dan = await EncryptingDevice.setUp(ann.saved.servers, 'dan');
    await add(eve, id, dan);
    await decide('verify', dan, ann);
    await eve.say(id, 'hello');
    expect(await lastIn(dan, id)).toMatchObject({ text: 'hello', encryption: 'confirmed' });
    await dan.say(id, 'hello too');
  });
});

describe('a device', () => {
  it('that is restored uses no key again, however often that happens', async () => {
    const { ann, ben, id } = await mocked();
    const restore = await ann.snapshot();
    await ann.say(id, 'forgotten');
    for (const text of ['first', 'second']) {
      await restore();
      await ann.say(id, text);
      expect(await lastIn(ben, id)).toMatchObject({ text, encryption: 'confirmed' });
      await ben.say(id, 'answer');
      expect(await lastIn(ann, id)).toMatchObject({ text: 'answer', encryption: 'confirmed' });
    }
    const own = (await ciphertextsOf(ben.client, id)).filter(
      ({ senderId }) => senderId === ann.saved.accountId,
    );
    expect(keyIdsIn(own.map(({ content }) => content))).toHaveLength(3);
    expect(await ann.read(id)).toEqual(await (await ben.recoverElsewhere()).read(id));
  });

  it('keeps its keys if only a response was lost', async () => {
    const { ann, id, rewrites } = await mocked();
    const { devices } = await ann.encryption.status();
    rewrites.set('AdvanceDevice', () => {
      throw new ClientError(Code.Internal, 'INTERNAL', 'lost');
    });
    await expect(ann.say(id, 'one')).rejects.toThrow('lost');
    rewrites.clear();
    await ann.say(id, 'two');
    expect(await ann.encryption.status()).toMatchObject({ devices });
  });

  it("starts a new session with a sender whose keys it can't decrypt", async () => {
    const { ann, ben, id, rewrites, inboxItems } = await mocked();
    await ben.read(id);
    await ben.say(id, 'over a broken session');
    rewrites.set('ListInbox', ({ items: [item] }: ListInboxResponse) => {
      item.content = item.content.replace(/("body":"[^"]{100})[^"]{8}/, '$1AAAAAAAA');
      rewrites.clear();
    });
    const now = Date.now.bind(Date);
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 2 * 3_600_000);
    onTestFinished(() => clock.mockRestore());
    expect(await lastIn(ann, id)).toMatchObject({ text: 'over a broken session' });
    // Type 0 starts a session.
    expect(inboxItems()).toMatchObject([
      { accountId: ben.saved.accountId, content: expect.stringContaining('"type":0') as unknown },
    ]);
  });

  it('is approved by one whose clock is days off', async () => {
    const { ann, id, rewrites } = await mocked();
    const phone = await ann.signInElsewhere();
    const dates: string[] = [];
    rewrites.set('ListInbox', ({ items }: ListInboxResponse) => {
      for (const item of items)
        item.content = item.content.replace(/(?<="timestamp":)\d+/, (date) =>
          String(Number(date) + 7e8 * dates.push(date)),
        );
    });
    const matches = async () => Promise.resolve(true);
    const requested = phone.encryption.requestApproval(matches);
    const waiting = async () =>
      (await ann.encryption.status()).devices.find(({ requestTime }) => requestTime);
    await eventually('the phone waits', async () => (await waiting()) !== undefined);
    await Promise.all([requested, ann.encryption.approve((await waiting()).deviceId, matches)]);
    expect(dates).toHaveLength(1);
    expect(await phone.read(id)).toEqual(['secret one']);
  });
});
