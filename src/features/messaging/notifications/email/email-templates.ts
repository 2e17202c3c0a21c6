import type { Time } from '../../../../chat/context/types.js';
import { summaryText, type ContentSummary } from '../../../../model/content/content-summary.js';
import { serverMessages } from '../../../../model/i18n/server-messages.js';
import { oneLine } from '../content/one-line.js';
import type { Email } from './mail-service.js';
import type { MailLanguage } from './mail-tables.js';

/** `id`: as in `Email`. */
export type Recipient = { readonly address: string; readonly id: string; readonly language: MailLanguage };

/** A conversation with unread messages that arrived while the person was away. */
export type Unread = {
  /** Name of the person or the group. */
  readonly name: string;
  readonly isGroup: boolean;
  readonly count: number;
  /** The newest of these messages, if letters contain texts. */
  readonly last?:
    | { readonly sender: string; readonly text: string; readonly summary?: ContentSummary | undefined }
    | undefined;
};

export type Digest = {
  readonly username: string;
  /** At most `mostListed`. */
  readonly listed: readonly Unread[];
  /** Number of further conversations. */
  readonly others: number;
};

/** Number of servers that a letter names. */
const mostPages = 3;
/** Number above which servers do not count. */
const mostCounted = 99;

export function codeEmail(to: string, username: string, code: string, language: MailLanguage): Email {
  const { t } = serverMessages[language];
  return {
    to,
    subject: t('mail.codeSubject', { code }),
    text: t('mail.code', { name: username, code }),
  };
}

/** Who has done something, where and when. */
type Origin = {
  readonly username: string;
  readonly deviceName: string;
  readonly address: string;
  readonly createTime: Time;
};

/** `pages`: as for `digestEmail`. */
export function newDeviceEmail(session: Origin, to: Recipient, pages: readonly string[]): Email {
  const { t } = serverMessages[to.language];
  const links = pages.map((page) => `${page.replace(/\/$/, '')}/#/settings/devices`);
  const text = [
    t('mail.device', { name: session.username }),
    '',
    originLine(session),
    '',
    t('mail.notMe'),
    ...(links.length > 0 ? ['', t('mail.devices'), ...links] : []),
  ].join('\n');
  return { to: to.address, id: to.id, subject: t('mail.deviceSubject'), text };
}

export function keysResetEmail(
  reset: Origin & { readonly keptUntil: Time | undefined },
  to: Recipient,
): Email {
  const { t } = serverMessages[to.language];
  const paragraphs = [
    t('mail.keysReset', { name: reset.username }),
    originLine(reset),
    t('mail.keysNotMe'),
    ...(reset.keptUntil === undefined ? [] : [t('mail.keysKept', { time: utcTime(reset.keptUntil) })]),
  ];
  return { to: to.address, id: to.id, subject: t('mail.keysSubject'), text: paragraphs.join('\n\n') };
}

function originLine({ deviceName, address, createTime }: Origin): string {
  return `    ${[deviceName, address, utcTime(createTime)].map(oneLine).filter(Boolean).join(', ')}`;
}

function utcTime(time: Time): string {
  return `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}

export function expiryEmail(
  login: { readonly username: string; readonly deviceName: string; readonly expireTime: Time },
  to: Recipient,
  pages: readonly string[],
): Email {
  const { t } = serverMessages[to.language];
  const about = [
    login.username,
    oneLine(login.deviceName),
    new Date(login.expireTime).toISOString().slice(0, 10),
  ];
  const text = [t('mail.expiry'), '', `    ${about.filter(Boolean).join(', ')}`, '', ...pages].join('\n');
  return { to: to.address, id: to.id, subject: t('mail.expirySubject'), text };
}

/** `acknowledgeLinks`: one for each server. */
export function urgentEmail(
  message: {
    readonly sender: string;
    readonly group: string | undefined;
    readonly text: string | undefined;
    readonly link: string;
  },
  to: Recipient,
  acknowledgeLinks: readonly string[],
): Email {
  const { t } = serverMessages[to.language];
  const subject = t('urgent.subject', { name: oneLine(message.sender) });
  const said = oneLine(message.text ?? '');
  const paragraphs = [
    message.group === undefined ? subject : `${subject} (${oneLine(message.group)})`,
    // Indented, so that it can't pass for the request to acknowledge.
    said && `    ${said}`,
    message.link,
    [t('urgent.request'), ...acknowledgeLinks].join('\n'),
  ];
  return { to: to.address, id: to.id, subject, text: paragraphs.filter(Boolean).join('\n\n') };
}

export function drillEmail(to: Recipient, acknowledgeLinks: readonly string[]): Email {
  const { t } = serverMessages[to.language];
  const text = [t('drill.request'), ...acknowledgeLinks].join('\n');
  return { to: to.address, id: to.id, subject: t('drill.subject'), text };
}

export function testEmail(to: string): Email {
  const text = 'This is a test email from Holdfast. Your email settings are working.';
  return { to, subject: 'Holdfast test email', text };
}

/** `pages`: URLs of the page on several servers, the best first; none: unknown. `stopLink`: '': unknown. */
export function digestEmail(
  { username, listed, others }: Digest,
  to: Recipient,
  { pages, stopLink }: { readonly pages: readonly string[]; readonly stopLink: string },
): Email {
  const { t } = serverMessages[to.language];
  const lines = listed.flatMap(({ name, isGroup, count, last }) => {
    const title = `${isGroup ? '# ' : ''}${oneLine(name)}: ${t('mail.unread', { text: countText(count) })}`;
    if (!last) return [title];
    const summary = last.summary && summaryText(last.summary, (term) => t(`mail.${term}`));
    const said = oneLine(summary ?? last.text) || t('mail.file');
    return [title, `    ${isGroup ? `${oneLine(last.sender)}: ` : ''}${said}`];
  });
  const [page, ...otherPages] = pages.slice(0, mostPages);
  const count = listed.reduce((sum, one) => sum + one.count, 0);
  const isMore = others > 0 || listed.some((one) => one.count > mostCounted);
  const text = [
    ...[t('mail.greeting', { name: username }), '', t('mail.intro'), '', ...lines],
    ...(others > 0 ? [t('mail.others', { count: others })] : []),
    ...(page === undefined ? [] : ['', t('mail.open'), page]),
    ...(otherPages.length === 0 ? [] : ['', t('mail.otherwise'), ...otherPages]),
    ...(stopLink === '' ? [] : ['', '-- ', t('mail.once'), stopLink]),
  ].join('\n');
  return {
    to: to.address,
    id: to.id,
    text,
    subject: t('mail.subject', { count: isMore ? Math.min(count, mostCounted) : count, isCapped: isMore }),
    ...(stopLink !== '' && { stopLink }),
  };
}

function countText(count: number): string {
  return count > mostCounted ? `${mostCounted}+` : String(count);
}
