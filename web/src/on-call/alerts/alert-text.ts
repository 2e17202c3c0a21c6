import type { Conversation, Message } from '../../../../src/client/types.js';
import { inTwoUnits } from '../../../../src/platform/time/time-units.js';
import { locale } from '../../i18n/language.js';
import { channelTitle } from '../../model/conversations/channel-name.js';
import { formatRoute } from '../../navigation/route.js';
import { isolated } from '../../ui/text/bidi-isolate.js';

export { ageText } from '../../ui/time/age-text.js';

/** In its two largest units, such as "1 min 40 sec". From ten of the largest on, that one is enough. */
export function spanText(seconds: number): string {
  const parts = inTwoUnits(seconds);
  return parts
    .slice(0, parts[0].count < 10 ? 2 : 1)
    .map(({ count, unit }) => count.toLocaleString(locale, { style: 'unit', unit }))
    .join(' ');
}

/** Empty until the list of conversations has the channel. */
export function channelOf({ conversationId }: Message, conversations: readonly Conversation[]): string {
  const channel = conversations.find(({ id }) => id === conversationId);
  return channel ? isolated(channelTitle(channel)) : '';
}

export function linkTo({ conversationId, threadSeq, seq }: Message): string {
  return formatRoute({ page: 'conversation', id: conversationId, thread: threadSeq, at: seq });
}

export function dotted(...parts: readonly (string | false)[]): string {
  return parts.filter(Boolean).join(' · ');
}
