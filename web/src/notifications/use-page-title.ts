import { useEffect, useSyncExternalStore } from 'react';
import { Observable } from '../../../src/client/async/observable.js';
import { countedUnread } from '../../../src/client/notifications/notification-level.js';
import { unreadText } from '../../../src/client/display-text/unread-text.js';
import { asDirect } from '../../../src/client/rules/conversation-names.js';
import { t } from '../i18n/translate.js';
import { isShown } from '../model/conversations/routes.js';
import { useRoute } from '../navigation/route.js';
import { useServiceInfo } from '../session/service-info.js';
import { useChat, usePeople, useSession } from '../session/session-context.js';
import { useNow } from '../model/conversations/use-now.js';

let alertLabel = '';
const alert = new Observable(() => alertLabel);

/** Puts a label such as "Urgent" at the start of the tab's title. Empty: none. */
export function setTitleAlert(label: string): void {
  alertLabel = label;
  alert.changed();
}

/**
 * Names the open conversation and the service in the tab's title, after the number of unread messages, and marks the
 * tab's icon. Muted conversations don't count.
 */
export function usePageTitle(): void {
  const { conversations } = useChat();
  const now = useNow(conversations);
  const unread = conversations.reduce((sum, conversation) => sum + countedUnread(conversation, now), 0);
  const { name: service = 'Holdfast' } = useServiceInfo();
  const name = useConversationName();
  const label = useSyncExternalStore(alert.subscribe, alert.getSnapshot);
  const title = [label, name, service].filter(Boolean).join(' · ');
  const isMarked = unread > 0 || label !== '';
  useEffect(() => {
    document.title = unread === 0 ? title : `(${unreadText(unread)}) ${title}`;
    for (const icon of document.querySelectorAll<HTMLLinkElement>('link[rel="icon"]'))
      icon.href = `/icon${isMarked ? '-unread' : ''}.${icon.type === 'image/png' ? 'png' : 'svg'}`;
  }, [unread, title, isMarked]);
}

function useConversationName(): string | undefined {
  const route = useRoute();
  const { nameOf } = usePeople();
  const { saved } = useSession();
  const found = useChat().conversations.find((one) => isShown(one, route));
  const open = found && asDirect(found, saved.username);
  if (open?.group) return open.title;
  const username = open?.title ?? (route.page === 'with' ? route.username : undefined);
  if (username === undefined) return undefined;
  if (username.toLowerCase() === saved.username.toLowerCase()) return t('common.notes');
  return nameOf(username) || t('common.deletedAccount');
}
