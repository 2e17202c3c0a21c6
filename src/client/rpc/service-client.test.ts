import { inspect } from 'node:util';
import { create } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { describe, expect, it, vi } from 'vitest';
import { failoverTo, lost } from '../../../test/testkit/client/scripted-servers.js';
import { AccountService } from '../../api/holdfast/v1/account_pb.js';
import { MessageSchema } from '../../api/holdfast/v1/conversation_pb.js';
import { DeleteMessagesRequestSchema, EditMessageRequestSchema } from '../../api/holdfast/v1/message_pb.js';
import { encodePlain } from '../../wire/encode-plain.js';
import { pick, pickIfSet } from '../codec/pick.js';
import { ServiceClient } from './service-client.js';

class TestClient extends ServiceClient {
  async read() {
    return this.repeat(AccountService.method.getAccount, { username: 'ann' });
  }

  async write() {
    return this.once(AccountService.method.deleteAccount, { password: 'secret' });
  }
}

describe('after a lost response', () => {
  function start() {
    const second = vi.fn(() => ({}));
    const sessions = { listSessions: () => ({}) };
    const { clock, failover } = failoverTo(
      [lost, second].map((respond) => ({
        sessions,
        accounts: { getAccount: respond, deleteAccount: respond },
      })),
    );
    return { clock, second, client: new TestClient(failover) };
  }

  it('`repeat` sends the request to another server', async () => {
    const { clock, second, client } = start();
    await clock.run(client.read());
    expect(second).toHaveBeenCalledWith(expect.objectContaining({ username: 'ann' }), expect.anything());
  });

  it('`once` does not', async () => {
    const { clock, second, client } = start();
    await expect(clock.run(client.write())).rejects.toMatchObject({ reason: 'CONNECTION_LOST' });
    expect(second).not.toHaveBeenCalled();
  });
});

it('does not show the token when a client is logged', () => {
  const client = new TestClient(failoverTo([{}], { token: 'the-token' }).failover);
  expect(inspect(client, { depth: null })).not.toContain('the-token');
});

describe('a request', () => {
  it('has numbers and times converted at any depth, and only the fields that are given', () => {
    const base = { version: { case: 'editTime', value: 1_500.4 } };
    expect(encodePlain(EditMessageRequestSchema, { seq: 7, base, text: undefined, other: 1 })).toStrictEqual({
      seq: 7n,
      base: { version: { case: 'editTime', value: timestampFromMs(1_500) } },
    });
  });

  it('converts each item of a list', () => {
    expect(encodePlain(DeleteMessagesRequestSchema, { seqs: [1, 2] })).toStrictEqual({ seqs: [1n, 2n] });
  });
});

describe('the fields of a response', () => {
  const message = create(MessageSchema, { seq: 7n, createTime: timestampFromMs(1_500), pinned: true });
  const names = ['seq', 'createTime', 'pinned', 'editTime', 'text', 'threadSeq', 'deleted'] as const;
  const set = { seq: 7, createTime: 1_500, pinned: true };

  it('become plain values', () => {
    expect(pick(message, ...names)).toStrictEqual({
      ...set,
      editTime: 0,
      text: '',
      threadSeq: 0,
      deleted: false,
    });
  });

  it('can be left out if they are not set', () => {
    expect(pickIfSet(message, ...names)).toStrictEqual(set);
  });
});
