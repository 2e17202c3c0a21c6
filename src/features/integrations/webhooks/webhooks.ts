import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { foldUsername } from '../../../chat/people/username.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { retryTime } from '../../paging/alerts/alert-record.js';
import type { Core } from '../../../chat/chat-host.js';
import type { Plan, Report } from '../../paging/alerts/alert-event.js';
import type { AlertSender } from '../../paging/alerts/alert-sender.js';
import { requestLifetime, type Alerts } from '../../paging/alerts/alerts.js';
import type { BotGuard } from '../bots/accounts/bot-guard.js';
import { withNote } from '../bots/payloads/fit-text.js';
import { withoutPage } from './formats/alert-text.js';
import type { IncomingPost, KeyedPost } from './formats/incoming-post.js';
import { fieldsIn } from './formats/json-post.js';
import { alertsIn, postIn } from './formats/read-post.js';
import { testPost } from './formats/test-post.js';
import type { Refusals } from './refusals.js';
import type { RequestLog } from './request-log.js';
import { judge } from './rules.js';
import { pagesEveryPost, readSettings, type TokenSettings } from './token-settings.js';
import { PayloadError } from '../bots/payloads/payload.js';
import { readPolicy } from '../../../chat/membership/read-policy.js';

const noPageWarning =
  "⚠️ The last post from this webhook didn't page anyone, because it wasn't recognized as an alert from a monitoring tool. " +
  'To page for every post, a channel owner can replace the webhook: choose *Page for every post* under *Bots and webhooks*, ' +
  'or run `holdfast bot token CHANNEL NAME --urgent`. This notice appears only once.';

const unknownJson = 'this JSON has an unknown format: choose its fields under On-call → Integrations';

export type WebhookRequest = {
  /** The parsed JSON, and the text that it was parsed from. */
  readonly payload: unknown;
  readonly body?: () => string;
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
  /** Whether the sender has stopped waiting for the response. */
  readonly isAbandoned?: (() => boolean) | undefined;
};

type Dependencies = Pick<Core, 'context' | 'accesses' | 'messages' | 'changes'> & {
  readonly alerts: Alerts;
  readonly botGuard: BotGuard;
  readonly refusals: Refusals;
  readonly requestLog: RequestLog;
};

/** What `Webhooks.post` would make of a request. */
export type Inspection = {
  /** A monitoring tool has sent it, or every post of the token pages. */
  readonly isAlert: boolean;
  /** It names its alert, so it finds that alert's message. */
  readonly isTracked: boolean;
  /** The token has an urgent setting. */
  readonly mayPage: boolean;
  readonly settings: TokenSettings;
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

/** A request that has become the message `seq`. `fires`: it triggers an alert. */
type Taken = {
  readonly payload: unknown;
  readonly seq: number;
  readonly fires: boolean;
  readonly plan: Plan;
};

/** Incoming webhooks and integrations (docs/api/webhooks.md). Methods take the caller of a bot's token, and throw PayloadError or ChatError. */
export class Webhooks {
  constructor(private readonly parts: Dependencies) {}

  /** Returns the number of the message that the request has posted or changed. `inspected`: saves a read and the parsing. */
  async post(caller: Caller, request: WebhookRequest, inspected?: Inspection): Promise<number> {
    const { payload: json, userAgent, body = () => JSON.stringify(json) } = request;
    const settings = inspected?.settings ?? (await readSettings(this.parts.context.store, caller));
    const read = async (): Promise<IncomingPost> =>
      inspected?.post ?? postIn(json, userAgent, settings.jsonFields);
    try {
      const webhook = await this.begin(caller, request.conversationId);
      const post = await read();
      const pages = pagesEveryPost(settings) || (settings.paging === 'recognized' && isFromTool(post));
      return await this.take(webhook, settings, post, { ...request, pages });
    } catch (cause) {
      const hasNoText = cause instanceof PayloadError && cause.word !== 'invalid_payload';
      const error = hasNoText && settings.pagesAll ? new PayloadError(unknownJson, cause.word) : cause;
      const post = settings.paging === 'events' ? undefined : await read().catch(() => undefined);
      const isAlert = post !== undefined && isFromTool(post);
      await this.parts.refusals.report(caller, { error, format: post?.format ?? '', isAlert, body, json });
      throw error;
    }
  }

  /** Applies an event of PagerDuty's or Opsgenie's API, which pages whatever the token's settings are. */
  async enqueue(caller: Caller, post: KeyedPost, isAbandoned?: () => boolean): Promise<void> {
    const { store } = this.parts.context;
    const [webhook, settings] = await Promise.all([this.begin(caller), readSettings(store, caller)]);
    // Two tools can use the same key, so a key belongs to its token, as in PagerDuty.
    const event = {
      ...post.event,
      key: `${post.format.toLowerCase()} ${settings.keyScope} ${post.event.key}`,
    };
    await this.take(webhook, settings, { ...post, event }, { payload: undefined, pages: true, isAbandoned });
  }

  /** Fires a test alert from this person, and returns the number of its message. */
  async test(caller: Caller, settings: TokenSettings, username: string): Promise<number> {
    const post = testPost(this.newId(), username);
    // On a token that pages only for events, it stands for such an event.
    return this.take(await this.begin(caller), settings, post, { payload: undefined, pages: true });
  }

  async inspect(caller: Caller, request: WebhookRequest): Promise<Inspection> {
    const settings = await readSettings(this.parts.context.store, caller);
    // The method that takes the request reports what is wrong with it.
    const post = await postIn(request.payload, request.userAgent, settings.jsonFields).catch(() => undefined);
    const isAlert = pagesEveryPost(settings) || (post !== undefined && isFromTool(post));
    const mayPage = settings.paging !== 'events' || settings.rules.rules.length > 0;
    return { isAlert, isTracked: post?.event !== undefined, mayPage, settings, post };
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

  /** `pages`: unless a rule matches. */
  private async take(
    webhook: Webhook,
    settings: TokenSettings,
    post: IncomingPost,
    request: WebhookRequest & { readonly pages: boolean },
  ): Promise<number> {
    const { context, alerts, botGuard, requestLog } = this.parts;
    const { caller, groupId } = webhook;
    const { event, sns } = post;
    const { pages, requestId: given = '' } = request;
    const requestId = given || (post.requestId ?? '');
    const thread = (request.thread ?? 0) || (post.thread ?? 0);
    const isAlert = pages || isFromTool(post);
    const fires = isAlert && !post.isComment && (event?.action ?? 'trigger') === 'trigger';
    const { plan, text } = fires
      ? planFor(post, settings, pages, context.now())
      : { plan: { page: 'unchanged' } as Plan, text: post.text };
    const mayPage = typeof plan.page === 'number' || (pages && event !== undefined);
    const messageKey =
      messageKeyOf(post, { ...request, requestId }) ??
      (mayPage && !event ? { key: this.newId(), once: 0 } : undefined);
    if (sns) await requestLog.setSnsUrl(caller, settings.keyScope, sns);
    const sender = await this.senderOf(webhook, event?.action === 'resolve');
    const beforeMessage = async (): Promise<void> =>
      isAlert ? undefined : botGuard.requireNoLoop(caller, groupId, '');
    const { isAbandoned } = request;
    const report = async (): Promise<number> =>
      (event ?? messageKey)
        ? alerts.report(sender, { event, text, thread, messageKey, plan }, { beforeMessage, isAbandoned })
        : this.send(webhook, { ...post, text, thread, monitoring: isAlert });
    const work = async (): Promise<number> =>
      requestId !== '' && messageKey?.once === undefined ? alerts.once(sender, requestId, report) : report();
    // A request that may page looks up earlier messages first, and must not wait for their bucket.
    const seq = await (mayPage && context.prioritize ? context.prioritize(work) : work());
    if (settings.paging === 'recognized' && !isAlert) await this.warnOnce(sender);
    if ((isAlert || settings.paging !== 'events') && post.testDuration === undefined)
      await this.log(webhook, settings, post, { payload: request.payload, seq, fires, plan });
    return seq;
  }

  /** Records an accepted request for the integration's status, preview and example. */
  private async log(
    { caller, groupId }: Webhook,
    { keyScope }: TokenSettings,
    post: IncomingPost,
    { payload, seq, fires, plan }: Taken,
  ): Promise<void> {
    const { context, requestLog } = this.parts;
    if (!requestLog.hasRoom(keyScope)) return;
    const { format, isMinor } = post;
    const alerts = fires ? (post.maskedAlerts ?? alertsIn(post)) : [];
    const shown = groupId === caller.homeId && { seq, isMinor, alerts };
    const example = format === 'JSON' || !isFromTool(post) ? fieldsIn(payload) : [];
    const isDenied =
      typeof plan.page === 'number' && (await readPolicy(context.store, groupId)).senders === 'nobody';
    const denial = isDenied && {
      problem: "It was posted without a page, because this channel doesn't allow urgent messages.",
    };
    await requestLog.add(caller, keyScope, { format, example, ...shown, ...denial });
  }

  /** Posts an ordinary message that no later request concerns. */
  private async send(
    { caller, groupId, headSeq }: Webhook,
    { text, thread = 0, monitoring }: IncomingPost,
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
  private async warnOnce(sender: AlertSender): Promise<void> {
    const { alerts } = this.parts;
    const key = `no page ${sender.caller.sessionId}`;
    const report = {
      text: noPageWarning,
      messageKey: { key, once: requestLifetime },
      plan: { page: 'unchanged' },
    } as const;
    try {
      await alerts.once(sender, key, async () => alerts.report(sender, report), true);
    } catch (error) {
      // The post itself is stored, and an error would make the sender repeat it.
      this.parts.context.logger.warn(
        { err: error },
        'could not warn a channel that a post did not page anyone',
      );
    }
  }

  /** Also notes that the bot reports resolutions, if this request is its first. */
  private async senderOf({ caller, groupId, bot }: Webhook, isRecovery: boolean): Promise<AlertSender> {
    const { resolves } = bot.record;
    if (isRecovery && !resolves) {
      await tryTransact(this.parts.context.store, (tx) => {
        tx.check(bot, bot);
        tx.put(bot, { ...bot.record, resolves: true });
        tx.useReserve();
      });
    }
    return { caller, groupId, isWithoutRecoveries: !resolves };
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

  private newId(): string {
    return `hook:${Buffer.from(this.parts.context.random(12)).toString('base64url')}`;
  }
}

function isFromTool({ event, monitoring = false }: IncomingPost): boolean {
  return event !== undefined || monitoring;
}

/** Applies the rules to a trigger, and says in its text if it doesn't page. `pages`: unless a rule matches. */
function planFor(
  post: IncomingPost,
  settings: TokenSettings,
  pages: boolean,
  now: number,
): Pick<Report, 'plan' | 'text'> {
  const isMinor = post.isMinor === true && !settings.pagesAll;
  const { rule, pageTime, ...verdict } = judge(settings.rules, alertsIn(post), now, pages && !isMinor);
  const end = Math.min(verdict.resolveTime, now + (post.testDuration ?? Infinity));
  const resolveTime = end === Infinity ? undefined : end;
  if (pageTime < Infinity)
    return { plan: { page: pageTime > now ? pageTime : 0, resolveTime }, text: post.text };
  if (rule > 0)
    return {
      plan: { page: 'quiet', resolveTime },
      text: withNote(post.text, '🔕 Not paged, because of a rule.'),
    };
  return pages
    ? { plan: { page: 'quiet' }, text: withoutPage(post.text) }
    : { plan: { page: 'unchanged' }, text: post.text };
}

/** Undefined if the event's key finds the message, or nothing does. */
function messageKeyOf({ event, text }: IncomingPost, request: WebhookRequest): Report['messageKey'] {
  const { key = '', requestId = '', retries = false } = request;
  if (key !== '') return { key };
  if (event) return undefined;
  if (requestId !== '') return { key: `id ${requestId}`, once: requestLifetime };
  return retries ? { key: `text ${text}`, once: retryTime } : undefined;
}
