import { mentionText } from '../../../src/client/display-text/mention-text.js';
import { isBot, type NameOf } from '../../../src/client/display-text/people-text.js';
import { incidentMessages } from '../../../src/client/incidents/texts.js';
import { plainTextOf } from '../../../src/client/markup/plain-text.js';
import type { Message, Time } from '../../../src/client/types.js';
import type { Incident } from '../../../src/client/incidents/incident-client.js';
import { inTwoUnits } from '../../../src/platform/time/time-units.js';
import { locale } from '../i18n/language.js';
import { t } from '../i18n/translate.js';
import { saidIn } from '../model/messages/preview.js';
import { formatRoute } from '../navigation/route.js';
import type { StatusTone } from '../ui/layout/status-row.js';
import { isolated } from '../ui/text/bidi-isolate.js';

export { severityText, statusText } from '../../../src/client/incidents/texts.js';

/** Characters of a message that the header and the timeline show. */
const longest = 600;

export function severityTone({ severity, status }: Incident): StatusTone {
  if (status === 'resolved' || severity === 'minor') return 'quiet';
  return severity === 'critical' ? 'bad' : 'warn';
}

export function leadText({ lead }: Incident, nameOf: (username: string) => string): string {
  return lead === ''
    ? t('incidents.noLead')
    : incidentMessages.t('incidentClient.leadIs', { name: isolated(nameOf(lead)) });
}

/** Such as "1 hr 20 min". It has no seconds, because it isn't rendered that often. */
export function minutesText(seconds: number): string {
  return inTwoUnits(Math.max(60, seconds))
    .filter(({ unit }) => unit !== 'second')
    .map(({ count, unit }) => count.toLocaleString(locale, { style: 'unit', unit }))
    .join(' ');
}

/** Nobody knows how long an incident has lasted that was archived without a resolution. */
export function durationOf({ declareTime, resolveTime, archived }: Incident, now: Time): string {
  if (archived && resolveTime === undefined) return t('incidents.archived');
  return minutesText(((resolveTime ?? now) - declareTime) / 1_000);
}

export function isOverdue({ updateDueTime = Infinity }: Incident, now: Time): boolean {
  return updateDueTime <= now;
}

/** A message without its formatting. */
export function wordsOf(message: Message, nameOf: NameOf): string {
  const { text, mentions = [], encryption = 'confirmed', withoutText, content } = message;
  const isOrdinary = encryption === 'confirmed' || encryption === 'historical';
  if (!isOrdinary || withoutText || (content && content.type !== 'urgent')) return saidIn(message, nameOf);
  const words = plainTextOf(text, longest, { mentions, nameOf: (one) => mentionText(one, nameOf) });
  const characters = Array.from(words.replace(/[\u202a-\u202e\u2066-\u2069]/gu, ''));
  return characters.slice(0, longest).join('') + (characters.length > longest ? '…' : '');
}

/** A tool's alert has its title on the first line, after a sign for its state. */
export function alertTitle(alert: Message, nameOf: NameOf): string {
  const [first = ''] = alert.text.split('\n');
  if (!isBot(alert.sender) || first.includes('```')) return wordsOf(alert, nameOf);
  return wordsOf({ ...alert, text: first }, nameOf).replace(/^\p{Extended_Pictographic}\ufe0f? /u, '');
}

export function linkTo({ conversationId, threadSeq, seq }: Message): string {
  return formatRoute({ page: 'conversation', id: conversationId, thread: threadSeq, at: seq });
}
