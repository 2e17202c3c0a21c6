import { create } from '@bufbuild/protobuf';
import { createRouterTransport } from '@connectrpc/connect';
import { expect, it, vi } from 'vitest';
import { ConversationSchema, ConversationService } from '../../api/holdfast/v1/conversation_pb.js';
import { TeamService } from '../../api/holdfast/v1/team_pb.js';
import { encryptedIdOf } from '../../model/content/encryption.js';
import { ChatClient } from '../chat-client.js';
import type { EncryptionLayer } from '../transport/encryption-gate.js';
import { TeamClient } from './team-client.js';

it('adds a team to an encrypted channel from the device, without its banned people', async () => {
  const transport = createRouterTransport(({ service }) => {
    service(TeamService, { listAbsentMembers: () => ({ usernames: ['ben', 'mallory'] }) });
    service(ConversationService, { listMembers: () => ({ members: [{ username: 'mallory' }] }) });
  });
  const client = ChatClient.create({
    servers: ['a:1'],
    createTransport: () => transport,
    addresses: 'grpc',
  }).as('token');
  const request = vi.fn().mockResolvedValue({ conversation: create(ConversationSchema) });
  client.useEncryption({ load: async () => Promise.resolve({ request } as unknown as EncryptionLayer) });
  const conversationId = encryptedIdOf('channel', 'a'.repeat(14));
  expect(await TeamClient.of(client).addToGroup({ name: 'sre', conversationId })).toEqual(['ben']);
  expect(request.mock.calls).toMatchObject([['AddMembers', { conversationId, usernames: ['ben'] }, {}]]);
});
