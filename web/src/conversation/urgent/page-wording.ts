import { isBot } from '../../../../src/client/display-text/people-text.js';
import { pagedCondition } from '../../../../src/client/rules/paged-condition.js';
import type { Message } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { previewOf } from '../../model/messages/preview.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { formatRoute } from '../../navigation/route.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { isolated } from '../../ui/text/bidi-isolate.js';

export type PageWording = {
  /** Its sender and its channel. Empty for a drill. */
  readonly origin: string;
  /** The kind of page, followed by its origin. */
  readonly source: string;
  /** What is broken. */
  readonly title: string;
  /** The text that follows the title, as markup. */
  readonly rest: string;
  /** The address of the message. A drill has none. */
  readonly hash?: string;
};

/** The texts that the banner, its screen and a notification show for a page. `message`: undefined for a drill. */
export function usePageWording(message: Message | undefined): PageWording {
  const { saved } = useSession();
  const { nameOf } = usePeople();
  const { conversations } = useChat();
  if (!message)
    return { origin: '', source: t('urgent.label'), title: t('drills.label'), rest: t('drills.ask') };
  const { conversationId, seq, threadSeq, text } = message;
  const channel = conversations.find(
    (one) => one.id === conversationId && one.group && !isEncryptedDirect(one.id),
  )?.title;
  const sender = message.senderDeleted ? t('common.deletedAccount') : nameOf(message.sender);
  const isAlert = isBot(message.sender);
  const isAgain = urgentOf(message)?.openTime !== undefined;
  const kind = t(isAgain ? 'urgent.story.again' : isAlert ? 'alerts.alert' : 'urgent.label');
  // A tool's alert has its title on the first line.
  const [first = '', ...others] = text.split('\n');
  const hasTitle = isAlert && !first.includes('```');
  const origin = [sender, ...(channel ? [channel] : [])].map(isolated).join(' · ');
  return {
    origin,
    source: `${kind} · ${origin}`,
    title:
      pagedCondition(message)?.problem ??
      previewOf(hasTitle ? { ...message, text: first } : message, saved.accountId, nameOf),
    rest: hasTitle ? others.join('\n') : '',
    hash: formatRoute({ page: 'conversation', id: conversationId, thread: threadSeq, at: seq }),
  };
}

/** Such as "6 alerts". Alerts, urgent messages and drills together are pages. */
export function countText(pages: readonly { readonly message: Message | undefined }[]): string {
  const count = pages.length;
  if (pages.every(({ message }) => message && isBot(message.sender))) return t('paged.alerts', { count });
  if (pages.every(({ message }) => message && !isBot(message.sender))) return t('paged.messages', { count });
  return t('paged.pages', { count });
}
