import { createHash } from 'node:crypto';
import type { Logger } from 'pino';
import type { Detour } from '../../adapters/outbound-http/dial.js';
import { requestUrl } from '../../adapters/outbound-http/request-url.js';
import { Phones } from '../../adapters/phones/phones.js';
import { PushPost } from '../../adapters/push/push-post.js';
import { WebPush } from '../../adapters/push/web-push.js';
import { SmtpMail } from '../../adapters/smtp/smtp-mail.js';
import type { SavedTokens } from '../../adapters/smtp/token-file.js';
import type { SmtpSettings } from '../../adapters/smtp/smtp-settings.js';
import { encodePayload } from '../../features/messaging/notifications/push/encode-payload.js';
import type {
  PushKeyPair,
  PushSubscription,
} from '../../features/messaging/notifications/push/push-service.js';
import type { Contacts, OperatorContact } from '../../features/paging/operator-contacts/operator-contacts.js';
import type { PushPayload } from '../../model/push-payload.js';
import type { Config } from '../../config/config.js';
import type { AlertText } from './alert-text.js';
import type { Delivery } from './outage.js';

/** Milliseconds that the mail server has for each response. */
const mailTimeout = 15_000;
/** Seconds for which a push service keeps a notification. */
const pushLifetime = 86_400;
/** Characters, so that the payload fits into a push message. */
const maxPushText = 600;

/** `tag`: the same for all alerts of one server. `seq`: grows with each of them. */
export type OutageAlert = AlertText & {
  readonly tag: string;
  readonly seq: number;
  readonly isOver: boolean;
};

/** `reason`: for the log, so it names no address. */
export type SendResult = { readonly delivery: Delivery; readonly reason: string };

export interface Recipient {
  /** The method, and for a person an id. It is stored, so it is not an address. */
  readonly id: string;
  send(alert: OutageAlert): Promise<SendResult>;
}

/** The addresses, devices, phones and webhook that direct alerts go to. Its connections are its own, because the chat may not run. */
export class Recipients {
  /** Set while the webhook's last response was an error. A node that is cut off gets no response at all. */
  webhookProblem: string | undefined;
  private mail: { readonly settings: string; readonly service: SmtpMail } | undefined;
  private readonly push: WebPush | undefined;
  private readonly paging: Phones;
  private readonly closing = new AbortController();

  constructor(
    private readonly config: Pick<Config, 'mail' | 'push' | 'paging' | 'alertWebhook'>,
    private readonly now: () => number,
    logger: Pick<Logger, 'warn'>,
    private readonly savedTokens: SavedTokens,
    /** For the webhook. */
    private readonly detour: () => Detour | undefined,
  ) {
    const { push } = config;
    const elapsed = (): number => performance.now();
    this.push =
      push && new WebPush({ allowed: push.allowed, poster: new PushPost(push, now), elapsed, logger });
    this.paging = new Phones(config.paging, () => ({ url: undefined, webServers: [] }));
  }

  of({ operators, pushKeys, mailServer, providers = [] }: Contacts): Recipient[] {
    const { push, paging } = this;
    paging.use(providers);
    const { signal } = this.closing;
    const mail = this.mailThrough(this.config.mail ?? mailServer);
    const { alertWebhook } = this.config;
    const recipients: Recipient[] = [];
    if (alertWebhook !== undefined)
      recipients.push({ id: 'webhook', send: async (alert) => this.post(alertWebhook, alert) });
    for (const { accountId, email, devices, methods } of operators) {
      if (mail && email !== undefined)
        recipients.push({ id: `email ${accountId}`, send: async (alert) => sendEmail(mail, email, alert) });
      for (const method of methods)
        if (paging.kinds.includes(method.kind))
          recipients.push({
            id: `${method.kind} ${accountId} ${method.id}`,
            send: async (alert) => sendPage(paging, method, alert, signal),
          });
      if (!push || !pushKeys) continue;
      for (const { sessionId, ...device } of devices)
        recipients.push({
          id: `push ${sessionId}`,
          send: async (alert) => sendPush(push, { ...device, withText: true }, pushKeys, alert),
        });
    }
    return recipients;
  }

  /** Ends what is being sent. */
  close(): void {
    this.closing.abort();
    this.mail?.service.close();
    this.push?.close();
  }

  /** Keeps the service while the settings stay the same, because it limits the connections. */
  private mailThrough(server: SmtpSettings | undefined): SmtpMail | undefined {
    if (!server || this.closing.signal.aborted) return undefined;
    const settings = JSON.stringify(server);
    if (this.mail?.settings !== settings) {
      this.mail?.service.close();
      this.mail = {
        settings,
        service: new SmtpMail({ ...server, patience: mailTimeout, savedTokens: this.savedTokens }, this.now),
      };
    }
    return this.mail.service;
  }

  private async post(url: string, { title, paragraphs }: OutageAlert): Promise<SendResult> {
    // Slack reads these three characters as markup.
    const text = [title, ...paragraphs]
      .join('\n\n')
      .replaceAll('&', '&amp;')
      .replaceAll('<', '&lt;')
      .replaceAll('>', '&gt;');
    const { status, problem } = await requestUrl(url, {
      json: { text },
      signal: this.closing.signal,
      detour: this.detour(),
    });
    if (status !== 0) this.webhookProblem = problem;
    return { delivery: problem === undefined ? 'accepted' : 'failed', reason: problem ?? '' };
  }
}

async function sendEmail(
  mail: SmtpMail,
  to: string,
  { title, paragraphs, tag, seq }: OutageAlert,
): Promise<SendResult> {
  const id = createHash('sha256').update(`${tag} ${seq} ${to}`).digest('hex').slice(0, 32);
  const footer = 'You are receiving this email because you are an owner or admin of this workspace.';
  const { result, answer } = await mail.send({
    to,
    id,
    subject: title,
    text: [...paragraphs, footer].join('\n\n'),
  });
  const failure = result === 'refused' ? 'rejected' : 'failed';
  return { delivery: result === 'accepted' ? result : failure, reason: answer.replaceAll(to, '…') };
}

/** Providers get only the title. Nobody can acknowledge the alert, so the method's delay would only postpone it. */
async function sendPage(
  paging: Phones,
  { kind, address }: OperatorContact['methods'][number],
  { title, tag: server, isOver }: OutageAlert,
  signal: AbortSignal,
): Promise<SendResult> {
  const tag = `${server} ${address}`;
  if (isOver && kind === 'voice') return { delivery: 'skipped', reason: '' };
  if (isOver && kind === 'pushover' && !(await paging.cancelRepeats(tag, signal)))
    return { delivery: 'failed', reason: 'the repeats could not be canceled' };
  const purpose = isOver ? 'info' : 'page';
  const words = { title: 'Holdfast', text: `${title}.`, language: 'en' };
  const result = await paging.send({ ...words, kind, address, purpose, tag }, signal);
  if (result.status === 'accepted') return { delivery: 'accepted', reason: '' };
  return { delivery: result.status === 'temporary' ? 'failed' : 'rejected', reason: result.cause };
}

async function sendPush(
  push: WebPush,
  to: PushSubscription,
  keys: PushKeyPair,
  alert: OutageAlert,
): Promise<SendResult> {
  const { tag, seq, title, paragraphs, isOver } = alert;
  // A worker shows `sender` above `text` for a kind of notice that it doesn't know.
  const payload: PushPayload = {
    id: tag,
    seq,
    notice: { kind: 'outage', count: 1 },
    sender: title,
    text: paragraphs.join(' ').slice(0, maxPushText),
    ...(!isOver && { rings: true }),
  };
  const message = {
    text: encodePayload(payload),
    subject: tag,
    urgent: true,
    skipsBackoff: true,
    lifetime: pushLifetime,
  };
  const outcome = await push.send(to, message, keys);
  if (typeof outcome === 'number') return { delivery: 'failed', reason: 'the push service is unavailable' };
  return { delivery: outcome === 'accepted' ? outcome : 'rejected', reason: outcome };
}
