// G16 for requests that can't be carried out: a body that can't be understood pages, and the owners hear of any other
// alert that is refused. The sender gets its error all the same.

import type { Core } from '../../../chat/chat-host.js';
import { parseSessionToken } from '../../../chat/auth/sessions/session-token.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { findBotHome } from '../../../chat/people/bot-homes.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { Alerts } from '../../paging/alerts/alerts.js';
import { isPassing } from '../../paging/alerts/is-passing.js';
import type { OwnerNotices } from '../../paging/alerts/owner-notices.js';
import { botCaller } from '../bots/accounts/bot-caller.js';
import type { BotGuard } from '../bots/accounts/bot-guard.js';
import { PayloadError } from '../bots/payloads/payload.js';
import { botTables } from '../bots/tables.js';
import { alertText } from './formats/alert-text.js';
import { fieldsIn } from './formats/json-post.js';
import { withoutSecrets } from './formats/secrets-mask.js';
import type { RequestLog } from './request-log.js';
import { pagesEveryPost, readSettings, type TokenSettings } from './token-settings.js';

export type RefusedRequest = {
  readonly error: unknown;
  /** Empty if it is unknown. */
  readonly format: string;
  /** Its format or its sender shows that it is about an alert. */
  readonly isAlert: boolean;
  /** As far as it could be read. */
  readonly body: () => string;
  readonly json?: unknown;
};

type Dependencies = Pick<Core, 'context'> & {
  readonly alerts: Alerts;
  readonly botGuard: BotGuard;
  readonly ownerNotices: OwnerNotices;
  readonly requestLog: RequestLog;
};

/** Characters of a body that are shown. More are searched, so that the cut can't expose half of a secret. */
const maxExcerpt = 1_500;
const unreadableBodies = ['REQUEST_TOO_LARGE', 'REQUEST_MALFORMED', 'UPLOAD_SLOW'];

export class Refusals {
  constructor(private readonly parts: Dependencies) {}

  /** Throws only if the store fails. The sender then has to repeat the request. */
  async report(bot: Caller, request: RefusedRequest): Promise<void> {
    const { context, ownerNotices, requestLog } = this.parts;
    const { error, format, isAlert, json } = request;
    if (bot.homeId === undefined || isRetried(error)) return;
    const settings = await readSettings(context.store, bot);
    const isUnreadable =
      error instanceof PayloadError ||
      (error instanceof ChatError && unreadableBodies.includes(error.reason));
    if (!isAlert && !pagesEveryPost(settings) && !(isUnreadable && settings.paging === 'recognized')) return;
    const problem =
      error instanceof PayloadError || error instanceof ChatError
        ? error.message
        : 'Holdfast failed. Its log has the details.';
    const seq =
      isUnreadable && pagesEveryPost(settings) ? await this.page(bot, settings, problem, request.body()) : 0;
    if (seq === 0) await ownerNotices.tellRefused(bot.accountId, bot.homeId);
    await requestLog.add(bot, settings.keyScope, { format, problem, seq, example: fieldsIn(json) });
  }

  /** For a request that no alert depends on, such as one to a path that isn't supported. */
  async note(bot: Caller, format: string, problem: string): Promise<void> {
    if (bot.homeId === undefined) return;
    const { keyScope } = await readSettings(this.parts.context.store, bot);
    await this.parts.requestLog.add(bot, keyScope, { format, problem });
  }

  /** Disabling a bot revokes its tokens, although their tools go on sending. The row about a token's creator outlasts that. */
  async reportRevoked(token: string): Promise<void> {
    const { context, ownerNotices } = this.parts;
    const { accountId, sessionId } = parseSessionToken(token) ?? {};
    if (accountId === undefined || sessionId === undefined) return;
    const [made] = await read(context.store, [botTables.maker.range(accountId, sessionId).first(1)]);
    if (made.length === 0 || (await botCaller(context.store, accountId))) return;
    const conversationId = (await findBotHome(context.store, accountId))?.groupId;
    // Whether the token was urgent is no longer known.
    if (conversationId !== undefined)
      await ownerNotices.tell({ kind: 'alert-refused', id: sessionId, conversationId });
  }

  /** Pages whatever the rules say, unless such a page is ringing. Returns the number of the message; 0: it can't be posted. */
  private async page(
    bot: Caller,
    { keyScope }: TokenSettings,
    problem: string,
    body: string,
  ): Promise<number> {
    const excerpt = withoutSecrets(body.slice(0, 2 * maxExcerpt).replaceAll('\0', '')).slice(0, maxExcerpt);
    const fields = {
      title: "An alert arrived that Holdfast couldn't read",
      labels: [{ name: 'Problem', value: problem }],
      links: [],
    };
    const key = `unreadable ${keyScope}`;
    const event = { action: 'trigger', key, ids: [key], isCatchAll: true } as const;
    const report = { event, text: alertText(fields, { details: excerpt }), plan: { page: 0 } };
    try {
      if (bot.silenced) return 0;
      await this.parts.botGuard.countPost(bot);
      return await this.parts.alerts.report({ caller: bot, groupId: bot.homeId ?? '' }, report);
    } catch (error) {
      if (isRetried(error)) throw error;
      return 0;
    }
  }
}

/** Whether the sender is told to try again, and is likely to succeed within seconds. */
function isRetried(error: unknown): boolean {
  const codes = ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'CANCELLED'];
  return isPassing(error) || (error instanceof ChatError && codes.includes(error.code));
}
