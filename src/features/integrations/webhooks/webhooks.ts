import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { foldUsername } from '../../../chat/people/username.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { requireSchema } from '../../../chat/store-access/schema.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { BotToken } from '../../../model/bots.js';
import { alertmanagerPost, isAlertmanagers } from './formats/alertmanager-post.js';
import { payloadOf } from '../bots/payloads/payload.js';
import type { Alert, IncomingPost } from '../../paging/alerts/alert-event.js';
import { resolvedText } from './formats/pagerduty-event.js';
import type { PagerDutyEvent } from './formats/pagerduty-event.js';
import { retryTime } from '../../paging/alerts/post-steps.js';
import type { Tracking } from '../../paging/alerts/post-steps.js';
import { slackPost } from './formats/slack-post.js';
import { TrackedPosts, requestLifetime } from '../../paging/alerts/tracked-posts.js';
import type { Poster, WebhookDependencies } from '../../paging/alerts/tracked-posts.js';
import { isUptimeKumas, uptimeKumaPost } from './formats/uptime-kuma-post.js';

const noPageWarning =
  "⚠️ The last post from this webhook didn't page anyone, because it wasn't recognized as an alert from a monitoring tool. " +
  'To page for every post, a channel owner can replace the webhook: choose *Mark every post as urgent* under *Bots and webhooks*, ' +
  'or run `holdfast bot token CHANNEL NAME --urgent`. This notice appears only once.';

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
  /** A conversation within the token's reach. Default: the bot's home group. */
  readonly conversationId?: string;
};

type UrgentSettings = Pick<BotToken, 'urgent' | 'urgentAlerts'>;

/** What `Webhooks.post` would make of a request. */
export type Inspection = {
  /** A monitoring tool has sent it, or every post of the token pages. */
  readonly isAlert: boolean;
  /** It names its alert, so it finds that alert's message. */
  readonly isTracked: boolean;
  /** The token has an urgent setting. */
  readonly mayPage: boolean;
  readonly settings: UrgentSettings;
  /** Undefined if the payload is invalid. */
  readonly post: IncomingPost | undefined;
};

/** The caller of a request, with its bot's row and the group to post to. */
type Webhook = {
  readonly caller: Caller;
  readonly bot: RowOf<typeof tables.bot>;
  readonly groupId: string;
  readonly headSeq: number;
};

/** Incoming webhooks (docs/api/webhooks.md). Methods take the caller of a bot's token, and throw PayloadError or ChatError. */
export class Webhooks {
  private readonly tracked: TrackedPosts;

  constructor(private readonly parts: WebhookDependencies) {
    this.tracked = new TrackedPosts(parts);
  }

  /** Returns the number of the message that the request has posted or changed. `inspected`: saves a read and the parsing. */
  async post(caller: Caller, request: WebhookRequest, inspected?: Inspection): Promise<number> {
    const webhook = await this.begin(caller, request.conversationId);
    const { urgent = false, urgentAlerts = false } = inspected?.settings ?? (await this.settingsOf(caller));
    const parsed = inspected?.post ?? (await postIn(request.payload, request.userAgent));
    const { thread = 0, requestId = '' } = request;
    const post = thread > 0 ? { ...parsed, thread } : parsed;
    const { alert, monitoring = false } = post;
    const mayPage = urgent || (urgentAlerts && (alert !== undefined || monitoring));
    const poster = await this.posterOf(webhook, mayPage && !alert?.acknowledged, alert);
    const tracking = trackingOf(post, request) ?? (mayPage ? this.unique() : undefined);
    const work = async () => {
      if (!tracking) return this.send(webhook, post);
      if (alert?.acknowledged) await this.tracked.acknowledge(poster, tracking);
      return this.tracked.post(poster, post, tracking);
    };
    const isRemembered = requestId !== '' && tracking?.kind !== 'once';
    const seq = await this.runFor(poster, async () =>
      isRemembered ? this.tracked.once(poster, requestId, work) : work(),
    );
    if (urgentAlerts && !mayPage) await this.warnOnce(poster);
    return seq;
  }

  /** Applies an event of PagerDuty's Events API. Its severity decides whether it pages, whatever the token's settings. */
  async enqueue(caller: Caller, { alert: sent, text }: PagerDutyEvent): Promise<void> {
    const webhook = await this.begin(caller);
    await requireSchema(this.parts.context.store, tables.escalation.sinceSchema);
    // Two tools can use the same key, so a key belongs to its token, as in PagerDuty.
    const alert = { ...sent, subject: `pagerduty ${caller.sessionId} ${sent.subject}` };
    const poster = await this.posterOf(webhook, true, alert);
    const tracking = { kind: 'alert', alert } as const;
    if (alert.acknowledged) return this.tracked.acknowledge(poster, tracking);
    return this.runFor(poster, async () => {
      const current = alert.resolved ? await this.tracked.textOfOpen(poster, tracking) : '';
      if (current === undefined) return;
      await this.tracked.post(poster, { text: text || resolvedText(current), alert, thread: 0 }, tracking);
    });
  }

  async inspect(caller: Caller, request: WebhookRequest): Promise<Inspection> {
    const settings = await this.settingsOf(caller);
    // The method that takes the request reports what is wrong with it.
    const post = await postIn(request.payload, request.userAgent).catch(() => undefined);
    const isTracked = post?.alert !== undefined;
    const { urgent = false, urgentAlerts: mayPage = false } = settings;
    return { isAlert: urgent || isTracked || post?.monitoring === true, isTracked, mayPage, settings, post };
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

  /** A request that may page looks up earlier messages first, and must not wait for their bucket. */
  private async runFor<T>({ pages }: Poster, work: () => Promise<T>): Promise<T> {
    const { prioritize } = this.parts.context;
    return pages && prioritize ? prioritize(work) : work();
  }

  /** Posts an ordinary message that no later request concerns. */
  private async send(
    { caller, groupId, headSeq }: Webhook,
    { text, thread, monitoring }: IncomingPost,
  ): Promise<number> {
    const { messages, botGuard } = this.parts;
    if (!monitoring) await botGuard.requireNoLoop(caller, groupId, '');
    const sent = {
      text,
      clientMessageId: this.newId(),
      // The id is new. A search for it among older messages would need their packs, which may be out of reach.
      knownSeq: headSeq,
      threadSeq: thread,
    };
    return (await messages.send(caller, { target: { conversationId: groupId }, ...sent })).seq;
  }

  /** Tells the channel that a post on a webhook for urgent alerts has not paged. After a failure, the next such post does. */
  private async warnOnce(poster: Poster): Promise<void> {
    const subject = `no page ${poster.caller.sessionId}`;
    const tracking = { kind: 'once', subject, within: requestLifetime } as const;
    const warn = async () => this.tracked.post(poster, { text: noPageWarning, thread: 0 }, tracking);
    try {
      await this.tracked.once(poster, subject, warn, true);
    } catch (error) {
      // The post itself is stored, and an error would make the sender repeat it.
      this.parts.context.logger.warn(
        { err: error },
        'could not warn a channel that a post did not page anyone',
      );
    }
  }

  /** Also notes that the bot reports resolutions, if this request is its first. */
  private async posterOf(
    { caller, groupId, bot }: Webhook,
    pages: boolean,
    alert: Alert | undefined,
  ): Promise<Poster> {
    const { resolves } = bot.record;
    if (alert?.resolved && !resolves) {
      await tryTransact(this.parts.context.store, (tx) => {
        tx.check(bot, bot);
        tx.put(bot, { ...bot.record, resolves: true });
      });
    }
    return { caller, groupId, resolves, pages };
  }

  /** Checks and counts the request, and finds the bot's group. */
  private async begin(caller: Caller, conversationId?: string): Promise<Webhook> {
    const { store } = this.parts.context;
    if (caller.scope === undefined || caller.scope === 'read') throw new ChatError('BOT_SCOPE_DENIED');
    assertNotSilenced(caller);
    await this.parts.botGuard.countPost(caller);
    const profile = await callerProfile(store, caller.accountId);
    const { homeId = '' } = caller;
    const groupId = conversationId ?? homeId;
    const bot = await readRow(store, tables.bot.at(homeId, foldUsername(profile.record.username)));
    if (!bot) throw new ChatError('CONVERSATION_NOT_FOUND');
    const { head } = await this.parts.accesses.require(caller, groupId);
    return { caller, groupId, bot, headSeq: head.seq };
  }

  private async settingsOf({ accountId, sessionId }: Caller): Promise<UrgentSettings> {
    return (await readRow(this.parts.context.store, tables.session.at(accountId, sessionId)))?.record ?? {};
  }

  /** For a page that no other request concerns. */
  private unique(): Tracking {
    return { kind: 'once', subject: this.newId(), within: 0 };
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
