import { expect, it } from 'vitest';
import { noLimits } from '../../harness/no-limits.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { FileService } from '../../src/api/holdfast/v1/file_pb.js';
import { join, login } from '../testkit/client/api-client.js';
import { RawExchange, exchangeTransports, frameOf } from '../testkit/client/raw-exchange.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { getAccount, range, sendMessage } from './service.js';

it('a follower keeps the order of sends (G4), and without a majority refuses calls but not logins', async () => {
  const cluster = await TestCluster.start(3, { limits: noLimits });
  await cluster.pagesKnowAll();
  const { client } = cluster.node(0);
  const ann = await join(client, 'ann');
  const follower = cluster.node(((await cluster.leader(ann)) + 1) % 3);
  const setup = await RawExchange.open('grpc', follower, ann.headers.authorization);
  for (const name of exchangeTransports) {
    await join(client, name);
    const { conversation } = await setup.call(ConversationService.method.createGroup, {
      title: name,
      usernames: [name],
    });
    for (const target of [
      { case: 'username', value: name },
      { case: 'conversationId', value: conversation?.id ?? '' },
    ] as const) {
      const { file } = await setup.call(FileService.method.createFile, { name, clientFileId: target.value });
      // The follower knows neither this login nor the conversation's head.
      const fresh = await untilAvailable(() => login(client, 'ann'));
      const exchange = await RawExchange.open(name, follower, fresh.headers.authorization);
      const sends = range(40).map(async (i) => {
        const content = {
          text: i % 5 === 0 ? `@${name} @nobody${i}` : 'plain',
          fileIds: i === 2 ? [file?.id ?? ''] : [],
        };
        return Number(
          (await exchange.call(sendMessage, { target, clientMessageId: `${i}`, ...content })).message?.seq,
        );
      });
      const seqs = await Promise.all(sends);
      expect(seqs).toEqual(seqs.toSorted((a, b) => a - b));
      await client.sessions.logout({}, fresh);
      expect(await exchange.ended).toBe('SESSION_ENDED');
    }
  }

  await Promise.all(cluster.nodes.filter((node) => node !== follower).map((node) => node.kill()));
  const all = [setup, await RawExchange.open('websocket', follower, ann.headers.authorization)];
  for (const exchange of all) exchange.send(frameOf(1, getAccount, { username: 'ann' }));
  for (const exchange of all)
    expect([await exchange.outcome(1), await exchange.ping()]).toEqual(['STORE_UNAVAILABLE', 'OK']);
});
