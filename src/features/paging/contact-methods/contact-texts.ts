import { serverMessages } from '../../../model/i18n/server-messages.js';
import { oneLine } from '../../messaging/notifications/content/one-line.js';
import { wordedIn } from '../../messaging/notifications/push/push-content.js';
import { isPhone } from './budget-rules.js';
import type { Recipient } from './contact-rows.js';
import type { PageWords } from './contact-sender.js';
import type { PageContent } from './page-source.js';

type Wording = {
  readonly withText: boolean;
  /** Whether an acknowledgment by this method would arrive. */
  readonly callsBack: boolean;
  /** For an SMS. */
  readonly replyCode: string;
  /** Further pages that wait for the person. */
  readonly others: number;
  /** Further pages that get no notification but this one. */
  readonly combined: number;
};

export function codeWords({ method, language }: Recipient, digits: string): PageWords {
  const { t } = serverMessages[language];
  const code = method.kind === 'voice' ? digits.split('').join(', ') : digits;
  return { purpose: 'code', title: 'Holdfast', text: t('contact.code', { code }) };
}

/** An SMS has no prompt, because a reply to a test could be taken for the reply to a page. */
export function testWords(to: Recipient, callsBack: boolean): PageWords {
  const text = serverMessages[to.language].t('contact.test');
  const hasPrompt = callsBack && to.method.kind !== 'sms';
  return { purpose: 'test', title: 'Holdfast', text, ...(hasPrompt && { prompt: promptOf(to, '') }) };
}

export function noticeWords(
  { method, language }: Recipient,
  title: string,
  advice: string = serverMessages[language].t('notice.advice'),
): PageWords {
  return { purpose: 'page', title, text: isPhone(method.kind) ? `Holdfast: ${title}. ${advice}` : advice };
}

export function pageWords(to: Recipient, content: PageContent, wording: Wording): PageWords {
  const { t } = serverMessages[to.language];
  const { kind } = to.method;
  const { withText, callsBack, replyCode, others, combined } = wording;
  const { title, said } = headingOf(to, content, withText);
  const link = content.type === 'message' && content.link !== '' && { link: content.link };
  const prompt = callsBack && { prompt: promptOf(to, replyCode) };
  if (kind === 'ntfy' || kind === 'pushover')
    return { purpose: 'page', title, text: said || t('contact.open'), ...link, ...prompt };
  const sentences = [
    'Holdfast:',
    // First, because a long SMS loses its end.
    combined > 0 && t('contact.combined', { count: combined + 1 }),
    `${title}${said && `: ${said}`}`.replace(/(?<![.!?…])$/, '.'),
    kind === 'voice' && combined === 0 && others > 0 && t('contact.others', { count: others }),
    !callsBack && t('contact.open'),
  ];
  return { purpose: 'page', title, text: sentences.filter(Boolean).join(' '), ...link, ...prompt };
}

function headingOf({ language }: Recipient, content: PageContent, withText: boolean) {
  const { t } = serverMessages[language];
  if (content.type === 'drill') return { title: t('drill.subject'), said: '' };
  if (!withText) return { title: t(content.isAlert ? 'contact.alert' : 'contact.urgent'), said: '' };
  const subject = t(content.isAlert ? 'contact.alertFrom' : 'urgent.subject', {
    name: oneLine(content.sender),
  });
  const title = content.group === undefined ? subject : `${subject} (${oneLine(content.group)})`;
  return { title, said: oneLine(wordedIn(language, content.said)) };
}

function promptOf({ method, language }: Recipient, code: string): string {
  const { t } = serverMessages[language];
  if (method.kind === 'sms') return t('contact.reply', { code });
  return t(method.kind === 'voice' ? 'contact.press' : 'urgent.acknowledgeButton');
}
