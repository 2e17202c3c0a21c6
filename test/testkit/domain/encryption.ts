// Encrypted conversations for domain tests. The server can't read keys or ciphertexts, so made-up ones are enough.
import { randomUUID } from 'node:crypto';
import type { Caller, Message } from '../../../src/chat/context/types.js';
import type { SendRequest } from '../../../src/chat/messages/messages.js';
import type { Chat } from '../../../src/features/create-chat.js';
import type { NewConversation } from '../../../src/features/identity/encryption-keys/rosters.js';
import { operator } from './admin.js';
import type { TestChat } from './test-chat.js';

export const fakeCiphertext = '{"ciphertext":"scrambled"}';
/** The same for every identity. */
export const keyProof = 'proof';

/** Gives the account a new identity, and its session an approved device. */
export async function setUpEncryption(chat: Chat, caller: Caller): Promise<void> {
  if (!(await chat.setup.allowsEncryption())) await chat.setup.allowEncryption(operator, true);
  const newDevice = () => ({ deviceId: randomUUID(), keys: '{}', fallbackKey: '{}' });
  const { identityId: previousIdentityId } = await chat.encryptionKeys.own(caller);
  await chat.encryptionKeys.put(caller, {
    identityId: randomUUID(),
    previousIdentityId,
    identity: '{}',
    secrets: '{}',
    keyProof,
    dehydrated: { device: newDevice(), data: '{}' },
  });
  await chat.encryptionKeys.putDevice(caller, { device: newDevice(), keyProof, requestsApproval: false });
}

/** A new account that has set up encryption. */
export async function joinEncrypted(
  { chat, join }: Pick<TestChat, 'chat' | 'join'>,
  username: string,
): Promise<Caller> {
  const caller = await join(username);
  await setUpEncryption(chat, caller);
  return caller;
}

/** Returns the ID of a new channel, or with `direct` the ID of a direct conversation. */
export async function createEncrypted(
  chat: Chat,
  creator: Caller,
  usernames: readonly string[],
  settings: Partial<NewConversation> = {},
): Promise<string> {
  const entry = { statement: randomUUID(), signature: 'signed' };
  const request = { title: 'Breach', usernames, direct: false, entry, ...settings };
  return (await chat.rosters.create(creator, request)).id;
}

export async function sendEncrypted(
  chat: Chat,
  sender: Caller,
  conversationId: string,
  {
    ciphertext = fakeCiphertext,
    mentions = [],
    ...rest
  }: Partial<SendRequest> & { readonly ciphertext?: string; readonly mentions?: readonly string[] } = {},
): Promise<Message> {
  const { membersVersion } = await chat.rosters.get(sender, conversationId, 0);
  return chat.messages.send(sender, {
    target: { conversationId },
    text: '',
    clientMessageId: randomUUID(),
    knownSeq: undefined,
    encrypted: { ciphertext, mentions, membersVersion },
    ...rest,
  });
}
