import { EncryptionService } from '../../../api/holdfast/v1/encryption_pb.js';
import { GroupJoin } from '../../../api/holdfast/v1/conversation_pb.js';
import { admin, session } from '../../../rpc/auth/policies.js';
import { decodeSettings } from '../../../rpc/codec/decode.js';
import { encodeConversation } from '../../../rpc/codec/encode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { SetupStore } from '../../workspace/admin/setup-store.js';
import { publicKeysOf } from './account-keys.js';
import type { DeviceMemory } from './device-memory.js';
import type { Identities } from './identities.js';
import type { Inboxes } from './inboxes.js';
import type { KeyBackup } from './key-backup.js';
import type { Rosters } from './rosters.js';
import { maxBatch } from './validation.js';

const { method } = EncryptionService;

/** An emergency session can use keys that its person has, but can't replace them. */
const member = { ...session, breakGlass: true };
/** Every send waits for these requests. */
const sending = { ...member, priority: 'send' } as const;

export const encryptionRoutes: Routes<{
  readonly encryptionKeys: Identities;
  readonly deviceMemory: DeviceMemory;
  readonly inboxes: Inboxes;
  readonly keyBackup: KeyBackup;
  readonly rosters: Rosters;
  readonly setup: SetupStore;
}> = [
  unary(method.getEncryption, 'read', sending, async (call, _, caller) => {
    const { dehydrated, ...own } = await call.chat.encryptionKeys.own(caller);
    return {
      ...own,
      sessionId: caller.sessionId,
      ...(dehydrated && { dehydrated: { device: publicKeysOf(dehydrated), data: dehydrated.data } }),
    };
  }),

  unary(method.setEncryptionPolicy, 'change', admin, async (call, { allowed }, actor) => {
    await call.chat.setup.allowEncryption(actor, allowed);
    return {};
  }),

  unary(method.putIdentity, 'change', session, async (call, request, caller) => {
    call.limits.send(caller, request.secrets.length);
    if (request.previousIdentityId !== '') await call.chat.secondFactors.requireProof(caller);
    await call.chat.encryptionKeys.put(caller, request, call.address);
    return {};
  }),

  unary(method.putSecrets, 'change', session, async (call, request, caller) => {
    call.limits.send(caller, request.secrets.length);
    await call.chat.encryptionKeys.putSecrets(caller, request);
    return {};
  }),

  unary(method.putDevice, 'change', member, async (call, request, caller) => {
    call.limits.send(caller, 0);
    await call.chat.encryptionKeys.putDevice(caller, request);
    return {};
  }),

  unary(method.putDehydratedDevice, 'change', member, async (call, request, caller) => {
    call.limits.send(caller, 0);
    await call.chat.encryptionKeys.putDehydrated(caller, request);
    return {};
  }),

  unary(method.getKeys, 'read', member, async (call, request, caller) => {
    const people = await call.limits.page(caller.accountId, async () =>
      call.chat.encryptionKeys.keys(caller, request),
    );
    return { people };
  }),

  unary(method.putSignature, 'change', member, async (call, request, caller) => {
    call.limits.send(caller, 0);
    await call.chat.encryptionKeys.putSignature(caller, request);
    return {};
  }),

  unary(method.getTrust, 'read', sending, async (call, { identityId }, caller) => {
    const get = async () => call.chat.deviceMemory.trust(caller, identityId);
    return call.limits.page(caller.accountId, get);
  }),

  unary(method.putTrust, 'change', sending, async (call, request, caller) => {
    call.limits.send(caller, 0);
    return call.chat.deviceMemory.putTrust(caller, request);
  }),

  // Counting it as a send would halve the rate of encrypted messages.
  unary(method.advanceDevice, 'change', sending, async (call, { previous, next }, caller) => {
    const advance = async () => call.chat.deviceMemory.advance(caller, previous, next);
    return { mark: await call.limits.page(caller.accountId, advance) };
  }),

  // Inboxes have size limits of their own. Counting their bytes would delay the message that the keys are for.
  unary(method.sendToInboxes, 'change', sending, async (call, { conversationId, items }, caller) => {
    call.limits.send(caller, 0);
    return { outdated: await call.chat.inboxes.send(caller, conversationId, items) };
  }),

  unary(method.listInbox, 'read', member, async (call, { inbox, afterItemId }, caller) => {
    const list = async () => call.chat.inboxes.list(caller, inbox, afterItemId);
    return call.limits.page(caller.accountId, list);
  }),

  unary(method.deleteInboxItems, 'change', member, async (call, request, caller) => {
    await call.chat.inboxes.delete(caller, request);
    return {};
  }),

  unary(method.putBackupKeys, 'change', member, async (call, { keyProof, keys }, caller) => {
    call.limits.text(
      caller,
      keys.reduce((sum, { data }) => sum + data.length, 0),
    );
    await call.chat.keyBackup.put(caller, keyProof, keys);
    return {};
  }),

  unary(method.listBackupKeys, 'read', member, async (call, request, caller) => {
    const list = async () => call.chat.keyBackup.list(caller, request);
    const { items, nextPageToken } = await call.limits.page(caller.accountId, list);
    return { keys: items, nextPageToken };
  }),

  unary(method.createEncryptedConversation, 'long', member, async (call, request, caller) => {
    call.limits.addition(caller, request.usernames.length + 1);
    const settings = decodeSettings({ ...request, join: GroupJoin.INVITED });
    return {
      conversation: encodeConversation(await call.chat.rosters.create(caller, { ...request, ...settings })),
    };
  }),

  unary(method.getRoster, 'read', sending, async (call, { conversationId, from, knownVersions }, caller) => {
    // Read first: if a restore comes between the two, the send is refused.
    const generation = call.chat.rewind()?.generation ?? 0;
    const get = async () => call.chat.rosters.get(caller, conversationId, from);
    const { entries, length, members, membersVersion } = await call.limits.page(caller.accountId, get);
    const known = new Set(knownVersions.slice(0, 2 * maxBatch));
    return {
      entries,
      length,
      members: members.map((one) => {
        const { accountId, username, version } = one;
        return known.has(version) ? { accountId, username, version } : one;
      }),
      membersVersion,
      generation,
    };
  }),

  unary(method.appendToRoster, 'long', member, async (call, request, caller) => {
    call.limits.send(caller, request.entry?.statement.length ?? 0);
    if (request.usernames.length > 0) call.limits.addition(caller, request.usernames.length);
    await call.chat.rosters.append(caller, { ...request, membersVersion: Number(request.membersVersion) });
    return {};
  }),
];
