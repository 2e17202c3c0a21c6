import type { Logger } from 'pino';
import type { PushPoster } from '../../adapters/push/push-post.js';
import type { TokenWatcher } from '../../adapters/smtp/smtp-mail.js';
import { lruCache } from '../../chat/concurrency/lru-cache.js';
import type { MailService } from '../../features/messaging/notifications/email/mail-service.js';
import { nodeName, type Condition } from '../../node/conditions/conditions.js';
import { FailureStreaks, serviceRule } from '../../node/conditions/failure-streaks.js';

/** Statuses with which a working push service rejects one device or one message. */
const deviceErrors: readonly number[] = [404, 410, 413];
/** The browsers' own push services. Any other host can belong to one person. */
const browserServices = /(^|\.)(googleapis|push\.apple|push\.services\.mozilla|notify\.windows)\.com$/;

/** Reports when this node's emails or push notifications keep failing. It only watches the real ones. */
export class DeliveryHealth {
  private readonly mail: FailureStreaks;
  private readonly push: FailureStreaks;
  /** By the origin of a host that can be a person's own: its only failing endpoint, or '' if there are several. */
  private readonly failingEndpoints = lruCache<string, string>(1_000);

  constructor(
    private readonly nodeId: string,
    elapsed?: () => number,
  ) {
    this.mail = new FailureStreaks(serviceRule, elapsed);
    this.push = new FailureStreaks(serviceRule, elapsed);
  }

  /** They name no host, because that of a push service can be a person's own. */
  get conditions(): Condition[] {
    const { nodeId } = this;
    const conditions: Condition[] = [];
    if (this.mail.failing.length > 0)
      conditions.push({
        id: 'MAIL_FAILING',
        severity: 'warning',
        nodeId,
        message: `The mail server is not accepting email from ${nodeName(nodeId)}.`,
        remedy:
          'To see why, run "holdfast admin test-mail ADDRESS" on that machine, or send a test email under Admin → Email. This clears with the next email that is sent.',
      });
    if (this.push.failing.length > 0)
      conditions.push({
        id: 'PUSH_FAILING',
        severity: 'warning',
        nodeId,
        message: `A push service is not accepting notifications from ${nodeName(nodeId)}, so some devices get none.`,
        remedy: 'Run "holdfast doctor" on that machine, and check its log and outgoing connections.',
      });
    return conditions;
  }

  /** A failure to renew the token would also stop the next email. A success says nothing about the mail server. */
  watchToken(logger: Pick<Logger, 'warn'>): TokenWatcher {
    return {
      onRenewed: () => this.mail.note('token', false),
      onError: (err) => {
        logger.warn({ err }, "could not renew the mail server's token; will retry");
        this.mail.note('token', true);
      },
    };
  }

  watchMail(service: MailService): MailService {
    return {
      digestsPerMinute: service.digestsPerMinute,
      send: async (email, onReady) => {
        const outcome = await service.send(email, onReady);
        if (outcome.result === 'down') this.mail.note('email', true);
        else if (outcome.result !== 'later') this.mail.clear();
        return outcome;
      },
      close: () => service.close(),
    };
  }

  watchPush(poster: PushPoster): PushPoster {
    return {
      post: async (to, message, keys) => {
        const response = await poster.post(to, message, keys);
        const { status } = response;
        const works = (status >= 200 && status < 300) || deviceErrors.includes(status);
        this.notePush(to.endpoint, works);
        return response;
      },
      close: () => poster.close(),
    };
  }

  /** While other devices get their notifications, one device's own host is nothing that an operator could fix. */
  private notePush(endpoint: string, works: boolean): void {
    const { origin, hostname } = new URL(endpoint);
    this.push.note(origin, !works);
    if (works) {
      this.failingEndpoints.delete(origin);
      for (const [other, only] of this.failingEndpoints.entries())
        if (only !== '') this.push.note(other, false);
    } else if (!browserServices.test(hostname)) {
      const isOnly = (this.failingEndpoints.get(origin) ?? endpoint) === endpoint;
      this.failingEndpoints.set(origin, isOnly ? endpoint : '');
    }
  }
}
