import { useEffect, useRef } from 'react';
import type { ListedConversation } from '../../../src/client/conversations/conversation-list.js';
import { targetOfConversation } from '../../../src/client/rules/conversation-names.js';
import { countedUnread } from '../../../src/client/notifications/notification-level.js';
import type { People } from '../../../src/client/people.js';
import type { Message, Time } from '../../../src/client/types.js';
import { unreadText } from '../../../src/client/display-text/unread-text.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import { isEncrypted, isEncryptedDirect } from '../../../src/model/content/encryption.js';
import { isHandledCall, ringingEnd } from '../../../src/model/content/ringing.js';
import { useBlocked, useChat, useSession } from '../session/session-context.js';
import { t } from '../i18n/translate.js';
import { announce } from '../ui/feedback/announcer.js';
import { formatRoute } from '../navigation/route.js';
import { canNotify } from './can-notify.js';
import { followChoice } from './push-subscription.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { additionIn, oneLine, previewOf, writerOf } from '../model/messages/preview.js';
import { routeOf } from '../model/conversations/routes.js';
import { Notifier } from '../../../src/client/notifications/notifier.js';
import { useNow } from '../model/conversations/use-now.js';
import { isAnyTabWatched, useWatchedTabs } from './watched-tabs.js';

/** By conversation and number: ends the notification of a call whose caller records no outcome. */
const ringingTimers = new Map<string, ReturnType<typeof setTimeout>>();

/**
 * Reports new messages: to screen readers, and with system notifications while nobody looks at the page.
 * Notifications disappear once their message is read or deleted, also on another device.
 */
export function Notifications() {
  const { saved, model, session } = useSession();
  const { conversations, current } = useChat();
  const blocked = useBlocked();
  const notifier = useRef<Notifier>(undefined);
  useWatchedTabs();
  useAppBadge(conversations, current);
  useEffect(() => {
    // Without it, there are no notifications while the page is closed. The next page tries again.
    followChoice(session.client).catch(() => undefined);
  }, [session]);
  useEffect(() => {
    if (!current) return;
    const { nameOf } = model.people;
    notifier.current ??= new Notifier(saved.accountId, {
      threads: true,
      isBlocked: (accountId) => model.blocked.has(accountId),
      // Whoever looks at the page wants to hear of what it shows: a screen reader reads it.
      get quiet() {
        return isAnyTabWatched() ? undefined : { hours: model.quiet, username: saved.username };
      },
    });
    const now = serverClock.time();
    for (const conversation of notifier.current.news(conversations, now)) {
      const { headSeq, lastMessage } = conversation;
      if (notifier.current.isHeard(lastMessage)) tellOf(conversation, lastMessage, saved.accountId, nameOf);
      else {
        const text = additionIn(conversation, (one) => isolated(nameOf(one))) ?? unreadIn(conversation, now);
        tell(conversation, text, { seq: headSeq }, nameOf);
      }
    }
    const over = notifier.current.over(conversations);
    if (over.length > 0) withNotifications(({ withdraw }) => withdraw(over));
  }, [conversations, current, blocked, saved, model]);
  useEffect(
    () =>
      model.on((event) => {
        const now = serverClock.time();
        if (
          event.type === 'messageChanged' &&
          event.message.content?.type === 'call' &&
          event.message.content.outcome
        )
          stopRinging(event.message, saved.accountId);
        const tellCall = (call: ReturnType<Notifier['callIn']>) => {
          if (call) tellOf(call.conversation, call.message, saved.accountId, model.people.nameOf);
        };
        tellCall(notifier.current?.callIn(event, model, now));
        void notifier.current?.answerIn(event, model, now).then(tellCall);
      }),
    [saved, model],
  );
  // The next user of the browser must not see the notifications.
  useEffect(() => () => withNotifications(({ withdraw }) => withdraw()), []);
  useEffect(() => {
    if (!('serviceWorker' in navigator)) return;
    const go = ({ data }: MessageEvent<{ readonly hash?: string }>) => {
      if (data.hash !== undefined) location.hash = data.hash;
    };
    navigator.serviceWorker.addEventListener('message', go);
    return () => navigator.serviceWorker.removeEventListener('message', go);
  }, []);
  return null;
}

function tellOf(
  conversation: ListedConversation,
  message: Message,
  accountId: string,
  nameOf: People['nameOf'],
): void {
  if (isHandledCall(message)) return;
  const ringsFor = conversation.group ? 0 : ringingEnd(message) - serverClock.time();
  if (ringsFor > 0) {
    tell(conversation, t('calls.incoming'), { seq: message.seq, rings: true }, nameOf);
    const key = `${conversation.id} ${message.seq}`;
    clearTimeout(ringingTimers.get(key));
    ringingTimers.set(
      key,
      setTimeout(() => stopRinging(message, accountId), ringsFor),
    );
    return;
  }
  const who = writerOf(
    message,
    accountId,
    conversation.group !== undefined && !isEncryptedDirect(conversation.id),
    nameOf,
  );
  const { content } = message;
  const text =
    content?.type === 'poll'
      ? `${t('conversation.poll')}: ${oneLine(content.question)}`
      : previewOf(message, accountId, nameOf);
  tell(conversation, who === undefined ? text : `${isolated(who)}: ${isolated(text)}`, message, nameOf);
}

function stopRinging(call: Message, accountId: string): void {
  const { conversationId, seq } = call;
  const key = `${conversationId} ${seq}`;
  clearTimeout(ringingTimers.get(key));
  ringingTimers.delete(key);
  const body = isHandledCall(call) ? undefined : previewOf(call, accountId);
  withNotifications(({ endRinging }) => endRinging(conversationId, seq, body));
}

/** `about`: the newest message that this is about. A notification of an answer leads into its thread. */
function tell(
  conversation: ListedConversation,
  text: string,
  {
    seq,
    sender,
    threadSeq: thread,
    rings = false,
  }: Pick<Message, 'seq' | 'threadSeq'> & { readonly rings?: boolean; readonly sender?: string },
  nameOf: People['nameOf'],
): void {
  const { id: tag } = conversation;
  const other = isEncryptedDirect(tag) && sender !== '' ? sender : undefined;
  const group = other === undefined ? conversation.group : undefined;
  const name = group ? conversation.title : nameOf(other ?? conversation.title);
  const inThread = group
    ? t('threads.threadIn', { group: isolated(name) })
    : t('threads.threadWith', { name: isolated(name) });
  const title = thread ? inThread : name;
  announce(`${title}: ${text}`);
  // The operating system stores notifications, and shows them on the lock screen.
  const body = isEncrypted(tag) && sender !== undefined ? t('encryption.placeholder') : text;
  const hash = formatRoute({ ...routeOf(targetOfConversation(conversation)), thread });
  if (!isAnyTabWatched()) withNotifications(({ show }) => show({ tag, title, body, seq, hash, rings }));
}

function unreadIn(conversation: ListedConversation, now: Time): string {
  const unread = countedUnread(conversation, now);
  return t('menus.unread', { count: unread, text: unreadText(unread) });
}

/** Loaded together with the list, so that it is available if the page's node fails. */
export function withNotifications(act: (notes: typeof import('./system-notifications.js')) => void): void {
  if (!canNotify() || Notification.permission !== 'granted') return;
  import('./system-notifications.js').then(act, () => undefined);
}

/** Shows the number of unread messages on the icon of the installed page, as in its title. Nobody's after logging out. */
function useAppBadge(conversations: readonly ListedConversation[], isCurrent: boolean): void {
  const now = useNow(conversations);
  const unread = conversations.reduce((sum, conversation) => sum + countedUnread(conversation, now), 0);
  useEffect(() => {
    if (isCurrent) show(unread);
  }, [isCurrent, unread]);
  useEffect(() => () => show(0), []);
}

function show(unread: number): void {
  // Pages that are not installed have no icon.
  if ('setAppBadge' in navigator) navigator.setAppBadge(unread).catch(() => undefined);
}
