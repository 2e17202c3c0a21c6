import type { ChatContext } from '../../../chat/context/chat-context.js';
import { serverMessages } from '../../../model/i18n/server-messages.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { hashOf } from '../../messaging/notifications/outbox/deliveries.js';
import type { Dispatch, EmailContent, PersonResult } from '../../messaging/notifications/outbox/dispatch.js';
import type { Notification } from '../../messaging/notifications/outbox/outbox.js';
import type { EmailedLink, EmailedLinks } from './emailed-links.js';

/** Milliseconds after which a failure says nothing about the present. */
const failureExpiry = 6 * 3_600_000;

/** A notification without the parts that come from its timer. */
export type ResetEmail = Pick<Notification, 'kind' | 'send' | 'onEnd'>;

/** The emails about password resets. The person can't be told of a failure, so the operators are. */
export class ResetEmails {
  private failureTime = -Infinity;

  constructor(
    private readonly context: ChatContext,
    private readonly mailer: Mailer,
    private readonly links: EmailedLinks,
  ) {}

  /** The last attempt on this node has failed. */
  get isFailing(): boolean {
    return this.context.elapsed() < this.failureTime + failureExpiry;
  }

  /** A node makes one link for each account, and its retries send the same one. `address`: the client's. */
  link(findAccounts: () => Promise<readonly string[]>, address: string): ResetEmail {
    const { links, mailer } = this;
    const unsent = new Map<string, EmailedLink>();
    let accountIds: readonly string[] | undefined;
    const content: EmailContent = async (_, accountId) => {
      const earlier = unsent.get(accountId);
      if (earlier && !(await links.find(accountId, earlier.id))) return undefined;
      const made = earlier ?? (await links.create(accountId, address));
      if (!made) return undefined;
      unsent.set(accountId, made);
      const link = mailer.link(`reset/${made.code}`);
      if (link === undefined) {
        this.noteFailure("the web app's address is unknown; set url in the configuration");
        return undefined;
      }
      const { t } = serverMessages[made.box.language];
      const text = t('reset.link', { name: made.username, link });
      // Another node would send another link, which a mail app must not take for a copy.
      return { id: hashOf(made.id), to: made.box.address, subject: t('reset.linkSubject'), text };
    };
    return {
      kind: 'password-reset',
      send: async (dispatch) => {
        accountIds ??= await findAccounts();
        await this.send(dispatch, accountIds, content, (accountId) => unsent.delete(accountId));
      },
      async onEnd() {
        for (const link of unsent.values()) await links.withdraw(link);
      },
    };
  }

  /** Tells the person that a link has changed their password. */
  notice(accountId: string, username: string): ResetEmail {
    const content: EmailContent = ({ id, address, language }) => {
      const { t } = serverMessages[language];
      return { id, to: address, subject: t('reset.doneSubject'), text: t('reset.done', { name: username }) };
    };
    return { kind: 'security', send: async (dispatch) => this.send(dispatch, [accountId], content) };
  }

  private async send(
    dispatch: Dispatch,
    accountIds: readonly string[],
    content: EmailContent,
    onAccepted?: (accountId: string) => void,
  ): Promise<void> {
    const onResult = ({ accountId, result, cause }: PersonResult): void => {
      if (result === 'accepted') {
        this.failureTime = -Infinity;
        onAccepted?.(accountId);
      } else if (result !== 'noAddress' && result !== 'noMailServer') this.noteFailure(cause);
    };
    await this.mailer.check();
    await dispatch.email({ accountIds, onResult }, content);
  }

  private noteFailure(reason: string): void {
    this.failureTime = this.context.elapsed();
    this.context.logger.warn({ reason }, 'could not send an email about a password reset');
  }
}
