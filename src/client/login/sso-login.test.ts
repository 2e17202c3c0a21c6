import { Code } from '@connectrpc/connect';
import { expect, it, vi } from 'vitest';
import {
  lost,
  plainRandom,
  refusal,
  transports,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock } from '../../../test/testkit/time/fake-clock.js';
import { FinishSignInResponse_State as State } from '../../api/holdfast/v1/sign_in_pb.js';
import { ChatClient } from '../chat-client.js';
import { SignInClient } from './sign-in-client.js';
import { logInWithSso } from './sso-login.js';

const device = { deviceName: 'test' };
const done = { state: State.DONE, login: { token: 'token', account: { id: 'id', username: 'ann' } } };

/** Two servers, the first of which dies during FinishSignIn. */
function clientOf(finishOnSecond: () => object) {
  const servers = [lost, finishOnSecond].map((finishSignIn): ScriptedServer => ({
    sessions: {
      listSessions: () => {
        throw refusal(Code.Unauthenticated, 'TOKEN_MISSING');
      },
    },
    signIn: { beginSignIn: () => ({ ticket: 'ticket' }), finishSignIn },
  }));
  const clock = new FakeClock();
  const { names, createTransport } = transports(servers);
  const options = { servers: names, createTransport, clock, random: plainRandom() };
  return { clock, client: ChatClient.create({ ...options, addresses: 'grpc' }) };
}

it('keeps waiting for the browser on another server when the first one dies during a poll', async () => {
  const finish = vi.fn().mockReturnValueOnce({ state: State.WAITING }).mockReturnValue(done);
  const { clock, client } = clientOf(finish);
  const show = vi.fn();
  const login = await clock.run(logInWithSso(client, { provider: 'work', device, username: '', show }));
  expect(login.saved.token).toBe('token');
  expect(show).toHaveBeenCalledOnce();
});

it("doesn't repeat a lost attempt with an existing account's password", async () => {
  const finish = vi.fn().mockReturnValue(done);
  const { clock, client } = clientOf(finish);
  const existing = { username: 'ann', password: 'correct horse' };
  const attempt = SignInClient.of(client).finish({ ticket: 'ticket', code: 'code' }, device, { existing });
  await expect(clock.run(attempt)).rejects.toMatchObject({ reason: 'CONNECTION_LOST' });
  expect(finish).not.toHaveBeenCalled();
});
