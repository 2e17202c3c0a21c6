import { useEffect, useEffectEvent } from 'react';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { previewOf } from '../../model/messages/preview.js';
import { withNotifications } from '../../notifications/notifications.js';
import { isAnyTabWatched } from '../../notifications/watched-tabs.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { announce } from '../../ui/feedback/announcer.js';
import { usePageWording } from './page-wording.js';
import type { PendingItem } from './pending-list.js';

/**
 * Tells screen readers and the system each time a page rings. For browsers without push: a push has the same tag and a
 * higher number, and replaces this notification.
 */
export function PageNotification({ page: { tag, message, ring } }: { readonly page: PendingItem }): null {
  const { accountId } = useSession().saved;
  const { nameOf } = usePeople();
  const wording = usePageWording(message);
  const notify = useEffectEvent(() => {
    const { source, hash = '#/' } = wording;
    const title = message ? source : `${source} · ${wording.title}`;
    const body = message ? previewOf(message, accountId, nameOf) : wording.rest;
    announce(`${title}: ${body}`);
    if (isAnyTabWatched()) return;
    withNotifications(({ show, endRinging }) => {
      // The ordinary notification of the same message.
      if (message) endRinging(message.conversationId, message.seq);
      const text = isEncrypted(message?.conversationId) ? t('encryption.placeholder') : body;
      show({ tag, title, body: text, seq: 0, hash, rings: true, urgentTime: Date.now() });
    });
  });
  useEffect(() => {
    if (ring !== undefined) notify();
  }, [ring]);
  useEffect(() => () => withNotifications(({ withdraw }) => withdraw([tag])), [tag]);
  return null;
}
