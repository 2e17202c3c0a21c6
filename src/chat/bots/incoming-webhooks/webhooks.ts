import type { Caller } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { callerProfile } from '../../people/account-lookup.js';
import { assertNotSilenced } from '../../people/restrictions.js';
import { foldUsername } from '../../people/username.js';
import { encodeBotRecord } from '../../records/bot-records.js';
import { records } from '../../records/records.js';
import { readRecord } from '../../store-access/optimistic.js';
import { botKeys } from '../../store-keys/bot-keys.js';
import { keys } from '../../store-keys/keys.js';
import { tokensIn } from '../accounts/bot-tokens.js';
import { alertmanagerPost, isAlertmanagers } from './alertmanager-post.js';
import { payloadOf } from './incoming-post.js';
import type { IncomingPost } from './incoming-post.js';
import { retryTime } from './post-steps.js';
import type { Tracking } from './post-steps.js';
import { slackPost } from './slack-post.js';
import { TrackedPosts, requestLifetime } from './tracked-posts.js';
import type { WebhookDependencies } from './tracked-posts.js';
import { isUptimeKumas, uptimeKumaPost } from './uptime-kuma-post.js';

export type WebhookRequest = {
  /** The parsed JSON. */
  readonly payload: unknown;
  /** Requests with the same key share one message; '': none. */
  readonly key?: string;
  /** Repeating a request with the same id does nothing for a day; '': none. */
  readonly requestId?: string;
  /** The request's User-Agent header. */
  readonly userAgent?: string;
  /** The sender repeats requests that got no answer, without any id. */
  readonly retries?: boolean;
  /** Number of the message in whose thread to post; 0: as the payload says. */
  readonly thread?: number;
};

/** Incoming webhooks (docs/api/webhooks.md). Methods take the caller of a bot's token, and throw PayloadError or ChatError. */
export class Webhooks {
  private readonly tracked: TrackedPosts;

  constructor(private readonly parts: WebhookDependencies) {
    this.tracked = new TrackedPosts(parts);
  }

  /** Returns the number of the message that the request has posted or changed. */
  async post(caller: Caller, request: WebhookRequest): Promise<number> {
    const { context, messages, guard } = this.parts;
    const { groupId, key, bot, headSeq, urgentAlerts } = await this.begin(caller);
    const read = await postIn(request.payload, request.userAgent);
    const { thread = 0 } = request;
    const post = thread > 0 ? { ...read, thread } : read;
    const { resolves } = bot.record;
    if (post.alert?.resolved && !resolves) {
      const value = encodeBotRecord({ ...bot.record, resolves: true });
      await context.store.commit({
        checks: [{ key, revision: bot.revision }],
        writes: [{ type: 'put', key, value }],
      });
    }
    const tracking = trackingOf(post, request);
    if (tracking) {
      const poster = { caller, groupId, resolves, urgentAlerts };
      const work = async () => this.tracked.post(poster, post, tracking);
      const { requestId = '' } = request;
      return requestId === '' || tracking.kind === 'once'
        ? work()
        : this.tracked.once(poster, requestId, work);
    }
    await guard.requireNoLoop(caller, groupId, '');
    const sent = {
      text: post.text,
      clientMessageId: this.newId(),
      // The id is new. A search for it among older messages would need their packs, which may be out of reach.
      knownSeq: headSeq,
      threadSeq: post.thread,
    };
    return (await messages.send(caller, { target: { conversationId: groupId }, ...sent })).seq;
  }

  /** Replaces the text of one of the bot's messages. */
  async edit(caller: Caller, seq: number, payload: unknown): Promise<void> {
    const { groupId: conversationId } = await this.begin(caller);
    const { text } = await postIn(payload);
    await this.parts.changes.edit(caller, { conversationId, seq, text, clientEditId: this.newId() });
  }

  /** Deletes one of the bot's messages for everyone. Also a bot that moderates deletes no others this way. */
  async delete(caller: Caller, seq: number): Promise<void> {
    const { groupId: conversationId } = await this.begin(caller);
    const [message] = await this.parts.changes.get(caller, { conversationId, seqs: [seq] });
    if (message?.senderId !== caller.accountId) throw new ChatError('MESSAGE_NOT_FOUND');
    await this.parts.messages.delete(caller, { conversationId, seqs: [seq], forEveryone: true });
  }

  /** Checks and counts the request, and finds the bot's group. */
  private async begin(caller: Caller) {
    const { store } = this.parts.context;
    if (caller.scope === undefined || caller.scope === 'read') throw new ChatError('BOT_SCOPE_DENIED');
    assertNotSilenced(caller);
    this.parts.guard.count(caller);
    const profile = await callerProfile(store, caller.accountId);
    const [session] = (await store.read([{ key: keys.session(caller.accountId, caller.sessionId) }])).results;
    const groupId = caller.homeId ?? '';
    const key = botKeys.bot(groupId, foldUsername(profile.record.username));
    const bot = await readRecord(store, key, records.bot);
    if (!bot) throw new ChatError('CONVERSATION_NOT_FOUND');
    const { head } = await this.parts.accesses.require(caller, groupId);
    return {
      groupId,
      key,
      bot,
      headSeq: head.seq,
      urgentAlerts: tokensIn(session)[0]?.urgentAlerts ?? false,
    };
  }

  private newId(): string {
    return `hook:${Buffer.from(this.parts.context.random(12)).toString('base64url')}`;
  }
}

export async function postIn(payload: unknown, userAgent = ''): Promise<IncomingPost> {
  const part = payloadOf(payload);
  if (isAlertmanagers(part)) return alertmanagerPost(part);
  return isUptimeKumas(part) ? uptimeKumaPost(part) : slackPost(part, userAgent);
}

function trackingOf({ alert, text }: IncomingPost, request: WebhookRequest): Tracking | undefined {
  const { key = '', requestId = '', retries = false } = request;
  if (key !== '') return { kind: 'key', subject: key };
  if (alert) return { kind: 'alert', alert };
  if (requestId !== '') return { kind: 'once', subject: `id ${requestId}`, within: requestLifetime };
  return retries ? { kind: 'once', subject: `text ${text}`, within: retryTime } : undefined;
}
