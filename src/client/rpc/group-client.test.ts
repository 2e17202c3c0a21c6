import { Code } from '@connectrpc/connect';
import { describe, expect, it } from 'vitest';
import {
  failoverTo,
  lost,
  refusal,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import type {
  GroupHistory,
  GroupJoin,
  GroupPermission,
  MemberRole,
} from '../../api/holdfast/v1/conversation_pb.js';
import { GroupClient } from './group-client.js';

type Conversations = NonNullable<ScriptedServer['conversations']>;

/** Servers that are tried in this order. */
function start(...servers: Conversations[]) {
  const sessions = { listSessions: () => ({}) };
  const { clock, failover } = failoverTo(servers.map((conversations) => ({ conversations, sessions })));
  return { clock, groups: new GroupClient(failover) };
}

const gone = (reason: string) => () => {
  throw refusal(Code.NotFound, reason);
};
const down = () => {
  throw refusal(Code.Unavailable, 'STORE_UNAVAILABLE');
};

describe('creating a group', () => {
  it('is tried again with the same id', async () => {
    const ids: string[] = [];
    const { clock, groups } = start(
      { createGroup: ({ clientGroupId }) => (ids.push(clientGroupId), lost()) },
      {
        createGroup: ({ clientGroupId, title, usernames, join }) => {
          ids.push(clientGroupId);
          return { conversation: { id: 'g', kind: 2, title, memberCount: usernames.length + 1, join } };
        },
      },
    );
    const request = { title: 'Ops', join: 'open', usernames: ['ben'] } as const;
    const group = await clock.run(groups.create(request));
    expect(group).toMatchObject({ id: 'g', title: 'Ops', group: { memberCount: 2, join: 'open' } });
    expect(ids).toEqual(['id-1', 'id-1']);
  });
});

describe('what ends something', () => {
  const calls: readonly [string, string, (groups: GroupClient) => Promise<unknown>][] = [
    ['leaveGroup', 'CONVERSATION_NOT_FOUND', (groups: GroupClient) => groups.leave('g')],
    ['deleteGroup', 'CONVERSATION_NOT_FOUND', (groups: GroupClient) => groups.delete('g')],
    [
      'removeMember',
      'MEMBER_NOT_FOUND',
      (groups: GroupClient) => groups.removeMember({ conversationId: 'g', username: 'ben' }),
    ],
  ];

  it.each(calls)(
    '%s is done when the answer was lost and nothing is left to end',
    async (name, reason, call) => {
      const { clock, groups } = start({ [name]: lost }, { [name]: gone(reason) });
      await clock.run(call(groups));
    },
  );

  it.each(calls)('%s is refused when nothing was done before', async (name, reason, call) => {
    const { clock, groups } = start({ [name]: down }, { [name]: gone(reason) });
    await expect(clock.run(call(groups))).rejects.toMatchObject({ reason });
  });
});

it('what newer servers say is shown as what is nearest', async () => {
  const unknown = 9 as GroupJoin & GroupHistory & GroupPermission & MemberRole;
  const settings = { role: unknown, posting: unknown, history: unknown, join: unknown };
  const { clock, groups } = start({ joinGroup: () => ({ conversation: { id: 'g', kind: 2, ...settings } }) });
  const { group } = await clock.run(groups.join({ handle: 'ops' }));
  expect(group).toMatchObject({ role: 'member', posting: 'moderators', history: 'sinceJoining' });
});
