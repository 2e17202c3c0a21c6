import { setTimeout as delay } from 'node:timers/promises';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import type { Login } from '../clients/caller.js';
import { lastText } from '../clients/follower.js';
import type { Recorder } from '../clients/recorder.js';
import { seenEvent } from '../clients/seen.js';
import type { HistoryWriter } from '../history/history-writer.js';

/** Milliseconds for one person's stream. */
const patience = 60_000;
const retryPause = 500;

type Parts = { readonly recorder: Recorder; readonly history: HistoryWriter };

/**
 * Streams all messages from the first one, after all changes have ended. Does this for each person, through
 * different nodes, to check that deleted texts are not delivered. `conversations`: the conversations of each
 * username that have a last message. Returns the last messages that were not received.
 */
export async function followEverything(
  parts: Parts,
  logins: ReadonlyMap<string, Login>,
  conversations: Readonly<Record<string, readonly string[]>>,
): Promise<string[]> {
  const missing = [...logins].map(async ([username, login], i) => {
    const own = conversations[username] ?? [];
    const left = await follow(parts, i % parts.recorder.nodeCount, login, own);
    return left.map((conversation) => `${username} in ${conversation}`);
  });
  return (await Promise.all(missing)).flat();
}

/** Returns the conversations whose last message was not received. */
async function follow(
  { recorder, history }: Parts,
  node: number,
  login: Login,
  conversations: readonly string[],
): Promise<string[]> {
  const left = new Set(conversations);
  const [any] = conversations;
  if (any === undefined) return [];
  const { account, session } = login;
  const chain = recorder.nextId();
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), patience);
  let resumeToken = '';
  for (;;) {
    const from = resumeToken === '' ? 'start' : 'token';
    const id = recorder.begin('run', node, { op: 'subscribe', chain, from, account, session });
    // A cursor of any conversation makes all others begin with their first message.
    const request = { cursors: { [any]: 0n }, resumeToken };
    const failure = await recorder.connection(node).follow(MessageService.method.subscribe, request, {
      token: login.token,
      signal: controller.signal,
      onEvent: (response) => {
        resumeToken = response.resumeToken || resumeToken;
        const event = seenEvent(response);
        if (!event) return;
        history.add({ type: 'event', id, event, token: response.resumeToken !== '' });
        if (event.kind === 'message' && event.message.text.startsWith(lastText))
          left.delete(event.message.conversation);
        // A heartbeat shows that no other events are in transit.
        else if (event.kind === 'heartbeat' && left.size === 0) controller.abort();
      },
    });
    recorder.end(
      id,
      failure ? { outcome: 'refused', reason: failure.reason } : { outcome: 'ok', reason: '' },
    );
    // An election can end the stream, as it can fail the other final reads.
    if (failure?.reason !== 'STORE_UNAVAILABLE' || controller.signal.aborted) break;
    await delay(retryPause);
  }
  clearTimeout(timer);
  return [...left];
}
