import { memo, useState, useSyncExternalStore } from 'react';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import { useQuiet } from './quiet-hours/use-quiet.js';
import { localStore } from '../browser/page-storage.js';
import { useSession } from '../session/session-context.js';
import { BellIcon, CloseIcon } from '../ui/icons/icons.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { t } from '../i18n/translate.js';
import styles from './notification-offer.module.css';
import { canNotify, needsHomeScreen } from './can-notify.js';
import { followChoice } from './push-subscription.js';

const answeredKey = 'holdfast/notifications-offered';
const hintKey = 'holdfast/home-screen-explained';

/** Offers notifications once, to users with conversations. Browsers only allow the question after a click. */
export const NotificationOffer = memo(function NotificationOffer() {
  const { session, model } = useSession();
  const { client } = session;
  // Not the whole list, which changes with each message: browsers take long to tell the permission.
  const isEmpty = useSyncExternalStore(model.subscribe, () => model.getSnapshot().conversations.length === 0);
  const [gone, setGone] = useState(() => localStore.getItem(answeredKey) !== null);
  // Below stands that it is quiet, with a button that sounds the same.
  const isQuiet = useQuiet().quiet.end(serverClock.time()) !== undefined;
  if (needsHomeScreen()) return <HomeScreenHint />;
  if (gone || isEmpty || isQuiet || !canNotify() || Notification.permission !== 'default') return null;
  const answer = () => {
    localStore.setItem(answeredKey, '');
    setGone(true);
  };
  return (
    <div className={styles.offer}>
      <button
        type="button"
        className={styles.accept}
        onClick={() => {
          void Notification.requestPermission()
            .then(async () => followChoice(client))
            // The next page tries again.
            .catch(() => undefined)
            .finally(answer);
        }}
      >
        <BellIcon size={16} />
        {t('menus.notifyMe')}
      </button>
      <IconButton label={t('menus.noNotifications')} onClick={answer}>
        <CloseIcon size={16} />
      </IconButton>
    </div>
  );
});

/** A tab on an iPhone or iPad can't ask for notifications. */
function HomeScreenHint() {
  const [gone, setGone] = useState(() => localStore.getItem(hintKey) !== null);
  if (gone) return null;
  const dismiss = () => {
    localStore.setItem(hintKey, '');
    setGone(true);
  };
  return (
    <div className={styles.offer}>
      <p className={styles.hint}>
        <BellIcon size={16} />
        {t('settings.notificationsAtHome')}
      </p>
      <IconButton label={t('notices.dismiss')} onClick={dismiss}>
        <CloseIcon size={16} />
      </IconButton>
    </div>
  );
}
