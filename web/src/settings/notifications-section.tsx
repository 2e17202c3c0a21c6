import { useEffect, useState } from 'react';
import { canNotify, needsHomeScreen } from '../notifications/can-notify.js';
import { closedChoice, followChoice, type ClosedChoice } from '../notifications/push-subscription.js';
import { show } from '../notifications/system-notifications.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/settings-row.module.css';

const texts = {
  granted: 'notificationsOn',
  denied: 'notificationsDenied',
  default: 'notificationsOff',
  never: 'notificationsMissing',
  home: 'notificationsAtHome',
} as const;

type NotificationState = { readonly state: keyof typeof texts; readonly turnOn: () => void };

/** Whether this browser shows notifications. Call `turnOn` only after a click. */
export function useNotificationState(): NotificationState {
  const [state, setState] = useState<NotificationState['state']>(() => {
    if (canNotify()) return Notification.permission;
    return needsHomeScreen() ? 'home' : 'never';
  });
  return { state, turnOn: () => void Notification.requestPermission().then(setState) };
}

export function NotificationsSection() {
  const notifications = useNotificationState();
  return (
    <Section title={t('common.notifications')}>
      <NotificationChoice {...notifications} look="quiet" />
    </Section>
  );
}

/** Turns this browser's notifications on, and tests them. `look`: of the button that turns them on. */
export function NotificationChoice({
  state,
  turnOn,
  look,
}: NotificationState & { readonly look: 'main' | 'quiet' }) {
  const [isTested, setTested] = useState(false);
  const test = () => {
    show({
      tag: 'test',
      seq: Date.now(),
      hash: location.hash,
      title: 'Holdfast',
      body: t('settings.testText'),
    });
    setTested(true);
  };
  return (
    <>
      <div className={styles.row}>
        <p className={styles.text}>{t(`settings.${texts[state]}`)}</p>
        {state === 'default' && (
          <Button look={look} onClick={turnOn}>
            {t('settings.turnOn')}
          </Button>
        )}
        {state === 'granted' && <Button onClick={test}>{t('settings.testNotification')}</Button>}
      </div>
      {isTested && <Notice>{t('settings.testShown')}</Notice>}
      {state === 'granted' && <WhileClosed />}
    </>
  );
}

/** What notifications show while the page is closed. Nothing if this browser or the server has none. */
function WhileClosed() {
  const { client } = useSession().session;
  const [choice, setChoice] = useState(closedChoice);
  const [works, setWorks] = useState(false);
  const change = useAction();
  useEffect(() => {
    followChoice(client).then(setWorks, () => undefined);
  }, [client]);
  if (!works) return null;
  const choose = (next: ClosedChoice) => {
    setChoice(next);
    void change.run(async () => setWorks(await followChoice(client, next)));
  };
  return (
    <>
      <RadioGroup
        label={t('settings.closedPage')}
        value={choice}
        options={[
          ['texts', t('settings.closedTexts')],
          ['names', t('settings.closedNames')],
          ['nothing', t('settings.closedNothing')],
        ]}
        hint={t('settings.closedHint')}
        onValue={choose}
      />
      {change.problem !== '' && <Notice look="bad">{change.problem}</Notice>}
    </>
  );
}
