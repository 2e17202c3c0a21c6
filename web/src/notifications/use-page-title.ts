import { useEffect } from 'react';
import { countedUnread } from '../../../src/client/notifications/notification-level.js';
import { unreadText } from '../../../src/client/display-text/unread-text.js';
import { t } from '../i18n/translate.js';
import { isShown } from '../model/conversations/routes.js';
import { useRoute } from '../navigation/route.js';
import { useServiceInfo } from '../session/service-info.js';
import { useChat, usePeople, useSession } from '../session/session-context.js';
import { useNow } from '../model/conversations/use-now.js';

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
  const title = name === undefined ? service : `${name} · ${service}`;
  useEffect(() => {
    document.title = unread === 0 ? title : `(${unreadText(unread)}) ${title}`;
    for (const icon of document.querySelectorAll<HTMLLinkElement>('link[rel="icon"]'))
      icon.href = `/icon${unread === 0 ? '' : '-unread'}.${icon.type === 'image/png' ? 'png' : 'svg'}`;
  }, [unread, title]);
}

function useConversationName(): string | undefined {
  const route = useRoute();
  const { nameOf } = usePeople();
  const { saved } = useSession();
  const open = useChat().conversations.find((one) => isShown(one, route));
  if (open?.group) return open.title;
  const username = open?.title ?? (route.page === 'with' ? route.username : undefined);
  if (username === undefined) return undefined;
  if (username.toLowerCase() === saved.username.toLowerCase()) return t('common.notes');
  return nameOf(username) || t('common.deletedAccount');
}
