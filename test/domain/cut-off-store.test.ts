import { expect, it } from 'vitest';
import { readRange } from '../../src/chat/store-access/read-all.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Store } from '../../src/storage/kv/store.js';
import { actorOf, joinAs, operator } from '../testkit/domain/admin.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

/** A store that can't be reached any more after some reads and commits, until it is mended. */
class CutStore {
  readonly inner = new MemoryStore();
  left = Infinity;

  get store(): Store {
    return storeOver(this.inner, {
      read: async (...args) => {
        this.step();
        return this.inner.read(...args);
      },
      commit: async (...args) => {
        this.step();
        return this.inner.commit(...args);
      },
    });
  }

  private step(): void {
    this.left -= 1;
    if (this.left <= 0) throw new StoreError('UNAVAILABLE', 'out of reach');
  }
}

const usual = { maxUses: undefined, expireTime: undefined, role: undefined };

async function startWorld() {
  const cut = new CutStore();
  await raiseSchema(cut.inner);
  const test = await startChat({ store: cut.store, sweep: 3_600_000, retry: 3_600_000 });
  const { chat, join } = test;
  const ann = await joinAs(test, 'ann', 'owner');
  const pat = await joinAs(test, 'pat', 'administrator');
  const [ben, cat] = [await join('ben'), await join('cat')];
  await join('dan');
  const direct = await say(chat, ann, 'ben', 'hi');
  const { id: group } = await chat.groups.create(ann, groupOf({ usernames: ['ben'], handle: 'ops' }));
  const open = await chat.groups.create(ann, groupOf({ handle: 'open', join: 'open' }));
  const { seq } = await write(chat, ben, group, 'hello');
  const stray = await new ThreadCalls(chat, ben, group).answer(
    (await write(chat, ben, group, 'why?')).seq,
    'so',
  );
  const invitation = { expireTime: undefined, maxUses: 0, allHistory: false };
  const invited = await chat.groups.createInvitation(ann, { ...invitation, conversationId: group });
  const reset = await chat.resets.create(operator, 'cat');
  const service = await chat.invitations.create(operator, usual);
  await chat.administration.delete(operator, { username: 'dan', freeName: false });
  const message = { conversationId: group, seq };
  return {
    cut,
    chat,
    ann,
    pat,
    ben,
    cat,
    group,
    message,
    direct,
    open: open.id,
    admin: actorOf(ann),
    invited: invited.code,
    invitationId: invited.id,
    reset: reset.code,
    service: service.code,
    serviceId: service.id,
    stray,
  };
}

type World = Awaited<ReturnType<typeof startWorld>>;

const calls: Readonly<Record<string, (world: World) => Promise<unknown>>> = {
  'create an account': ({ chat }) => chat.accounts.create({ username: 'eve', password }),
  'join by an invitation': ({ chat, service }) =>
    chat.accounts.create({ username: 'eve', password, invitation: service }),
  'log in': ({ chat }) => chat.sessions.login({ username: 'ben', password, deviceName: '' }),
  'log out': ({ chat, ben }) => chat.sessions.logout(ben),
  'change a password': ({ chat, ben }) =>
    chat.accounts.changePassword(ben, { oldPassword: password, newPassword: 'another horse' }),
  'delete an account': ({ chat, ben }) => chat.accounts.delete(ben, { password }),
  'an administrator deletes the own account': ({ chat, pat }) => chat.accounts.delete(pat, { password }),
  'set a name': ({ chat, ben }) => chat.profiles.set(ben, { displayName: 'Ben' }),
  'send to a person': ({ chat, ann }) => say(chat, ann, 'ben', 'again'),
  'send to a new person': ({ chat, ann }) => say(chat, ann, 'cat', 'first'),
  'send to a group': ({ chat, ann, group }) => write(chat, ann, group, 'again'),
  edit: ({ chat, ben, message }) => chat.changes.edit(ben, { ...message, text: 'x', clientEditId: 'e' }),
  react: ({ chat, ann, message }) => chat.changes.react(ann, { ...message, emoji: '👍', remove: false }),
  pin: ({ chat, ann, message }) => chat.changes.pin(ann, { ...message, remove: false }),
  'delete for oneself': ({ chat, ann, message: { conversationId, seq } }) =>
    chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: false }),
  'delete for everyone': ({ chat, ben, message: { conversationId, seq } }) =>
    chat.messages.delete(ben, { conversationId, seqs: [seq], forEveryone: true }),
  'mark as read': ({ chat, ann, message }) => chat.conversations.markRead(ann, message),
  'follow a thread': ({ chat, ann, group, message }) =>
    chat.threads.follow(ann, { conversationId: group, threadSeq: message.seq, leave: false }),
  'give a thread a title': ({ chat, ann, group, message }) =>
    chat.threads.setTitle(ann, { conversationId: group, threadSeq: message.seq, title: 'Pumps' }),
  'move a message': ({ chat, ann, group, stray }) =>
    chat.threads.move(ann, { conversationId: group, seq: stray.seq, threadSeq: 0 }),
  'read a thread': ({ chat, ann, group, stray: { seq } }) =>
    chat.threads.markRead(ann, { conversationId: group, threadSeq: seq, seq }),
  'pin a conversation': ({ chat, ann, group }) => chat.conversations.setSection(ann, group, 'pinned'),
  'mark as unread': ({ chat, ann, group }) => chat.conversations.markUnread(ann, group),
  mute: ({ chat, ann, group }) =>
    chat.conversations.setNotifications(ann, {
      conversationId: group,
      notifications: { level: 'none' },
    }),
  'save a draft': ({ chat, ann, group }) =>
    chat.drafts.save(ann, { conversationId: group, text: 'dear', knownVersion: 0 }),
  'save a message': ({ chat, ann, message }) => chat.saved.save(ann, { ...message, remove: false }),
  block: ({ chat, ann }) => chat.blocks.block(ann, 'ben'),
  report: ({ chat, ann, message }) => chat.reports.report(ann, { ...message, reason: '' }),
  'make a group': ({ chat, ann }) =>
    chat.groups.create(ann, groupOf({ usernames: ['cat'], handle: 'new', clientGroupId: 'new' })),
  'change a group': ({ chat, ann, group }) =>
    chat.groups.update(ann, { conversationId: group, title: 'Other', handle: 'other' }),
  'delete a group': ({ chat, ann, group }) => chat.groups.delete(ann, group),
  'join a group': ({ chat, cat, open }) => chat.groups.join(cat, { conversationId: open }),
  'join by a link': ({ chat, cat, invited }) => chat.groups.join(cat, { invitation: invited }),
  'leave a group': ({ chat, ben, group }) => chat.groups.leave(ben, group),
  'the last owner leaves': ({ chat, ann, group }) => chat.groups.leave(ann, group),
  'add members': ({ chat, ann, group }) =>
    chat.groups.addMembers(ann, { conversationId: group, usernames: ['cat'], allHistory: true }),
  'make a group of two people': ({ chat, ann, direct: { conversationId } }) =>
    chat.groups.addMembers(ann, { conversationId, usernames: ['cat'], allHistory: true }),
  'remove a member': ({ chat, ann, group }) =>
    chat.groups.removeMember(ann, { conversationId: group, username: 'ben', ban: true }),
  'give a role': ({ chat, ann, group }) =>
    chat.groups.setRole(ann, { conversationId: group, username: 'ben', role: 'moderator' }),
  'invite to a group': ({ chat, ann, group: conversationId }) =>
    chat.groups.createInvitation(ann, {
      conversationId,
      expireTime: undefined,
      maxUses: 0,
      allHistory: false,
    }),
  'revoke a link': ({ chat, ann, group: conversationId, invitationId }) =>
    chat.groups.revokeInvitation(ann, { conversationId, invitationId }),
  'create an account for somebody': ({ chat, admin }) =>
    chat.administration.create(admin, { username: 'eve', password, role: 'member', displayName: 'Eve' }),
  disable: ({ chat, admin }) => chat.administration.disable(admin, { username: 'ben' }),
  silence: ({ chat, admin }) => chat.administration.silence(admin, { username: 'ben', silenced: true }),
  'end sessions': ({ chat, admin }) => chat.administration.endSessions(admin, { username: 'ben' }),
  'give a role of the service': ({ chat, admin }) =>
    chat.administration.setRole(admin, { username: 'ben', role: 'administrator' }),
  'delete for an administrator': ({ chat, admin }) =>
    chat.administration.delete(admin, { username: 'ben', freeName: true, erase: true }),
  'release a name': ({ chat, admin }) => chat.administration.release(admin, { username: 'dan' }),
  'invite to the service': ({ chat, admin }) => chat.invitations.create(admin, usual),
  'revoke an invitation': ({ chat, admin, serviceId }) => chat.invitations.revoke(admin, serviceId),
  'make a link for a new password': ({ chat, admin }) => chat.resets.create(admin, 'ben'),
  'use a link for a new password': ({ chat, reset }) => chat.resets.use(reset, 'another horse', ''),
  'change the settings': ({ chat, admin }) => chat.settings.update(admin, { logDays: 100 }),
  hold: ({ chat, admin }) => chat.holds.begin(admin, { username: 'ben' }),
  'keep for some days': ({ chat, admin, group }) =>
    chat.holds.setRetention(admin, { conversationId: group }, 30),
  'erase for an administrator': ({ chat, admin, message: { conversationId, seq } }) =>
    chat.moderation.erase(admin, { conversationId, seqs: [seq] }),
};

/** Every value, by the parts of its key. */
async function valuesIn(store: Store): Promise<ReadonlyMap<string, string>> {
  const entries = await readRange(store, { start: Buffer.of(1), end: Buffer.of(255) });
  return new Map(
    entries.map(({ key, value }) => [decodeKey(key).join(' '), Buffer.from(value).toString('latin1')]),
  );
}

/**
 * What a call writes before what it is about, and nobody sees: a profile without an account, the entry of a conversation
 * that has not begun, a handle that is reserved for some seconds, and that somebody may have blocks.
 */
const preparations = /^(u \S+ (p|bn|[cg] \S+)|n \S+)$/;

/** The keys whose values differ. */
function differences(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): string[] {
  const keys = new Set([...before.keys(), ...after.keys()]);
  return [...keys].filter(
    (key) => before.get(key) !== after.get(key) && !(preparations.test(key) && !before.has(key)),
  );
}

it.each(Object.entries(calls))(
  'a refusal says that nothing was done, whenever the store is out of reach: %s',
  async (_, call) => {
    for (let steps = 1; ; steps += 1) {
      const world = await startWorld();
      const { cut } = world;
      const before = await valuesIn(cut.inner);
      cut.left = steps;
      const error: unknown = await call(world).then(
        () => undefined,
        (reason: unknown) => reason,
      );
      const wasCut = cut.left <= 0;
      cut.left = Infinity;
      if (!wasCut) {
        expect(error).toBeUndefined();
        return;
      }
      if (error instanceof StoreError)
        expect([steps, ...differences(before, await valuesIn(cut.inner))]).toEqual([steps]);
    }
  },
);
