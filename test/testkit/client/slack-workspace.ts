import { randomUUID } from 'node:crypto';
import { LogLevel, webApi } from '@slack/bolt';
import { BotClient } from '../../../src/client/rpc/bot-client.js';
import type { BotReach, BotScope } from '../../../src/model/bots.js';
import { channelId, slackId, tsOf } from '../../../src/transport/slack/ids.js';
import { startServer } from '../server/running-server.js';
import { clientOf, signUp } from './chat-user.js';

/** The official client, without its retries. */
export function slackClient(webAddress: string, token: string): webApi.WebClient {
  return new webApi.WebClient(token, {
    slackApiUrl: `${webAddress}/slack/api/`,
    retryConfig: { retries: 0 },
    rejectRateLimitedCalls: true,
    logLevel: LogLevel.ERROR,
  });
}

/** A server with ann's group #ops and its bot, and ben, who is in no group. */
export async function slackWorkspace(config: object = {}) {
  const server = await startServer(config);
  const person = async (name: string) => {
    const { token, accountId } = await signUp([server.address], name);
    const client = clientOf([server.address]).as(token);
    const say = async (conversationId: string, text: string) => {
      const message = await client.sendMessage({
        target: { conversationId },
        text,
        clientMessageId: randomUUID(),
        knownSeq: 0,
      });
      return { ...message, ts: tsOf(message) };
    };
    return { client, token, say, user: slackId('U', accountId) };
  };
  const [ann, ben] = [await person('ann'), await person('ben')];
  const { id } = await ann.client.groups.create({ title: 'Operations', handle: 'ops', usernames: [] });
  const bots = BotClient.of(ann.client, id);
  const bot = slackId('U', (await bots.create('app')).accountId);
  const api = `${server.webAddress}/slack/api/`;
  const withToken = (token: string) => slackClient(server.webAddress, token);
  const connect = async (scope: BotScope, reach: BotReach) =>
    withToken((await bots.createToken('app', scope, '', { reach })).token);
  const slack = await connect('manage', 'all');
  return { server, api, ann, ben, id, channel: channelId(id), bots, bot, slack, connect, withToken };
}

/** Slack's name for the error of a call, or 'ok'. */
export async function outcomeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'ok',
    (error: unknown) => (error as { data?: { error?: string } }).data?.error ?? String(error),
  );
}
