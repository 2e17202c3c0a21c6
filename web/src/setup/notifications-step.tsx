import { t } from '../i18n/translate.js';
import { NotificationChoice, useNotificationState } from '../settings/notifications-section.js';
import { goToStep, StepCard, type StepProps } from './step-card.js';

export function NotificationsStep({ save }: StepProps) {
  const notifications = useNotificationState();
  const run = async () => {
    // The step stays open for a device that can notify.
    if (notifications.state === 'granted') await save({ completeStep: 'notifications' });
    goToStep('finish');
  };
  return (
    <StepCard
      title={t('setup.notifications.title')}
      lead={t('setup.notifications.lead')}
      back="people"
      submit={{ run, ...(notifications.state !== 'granted' && { label: t('settings.skip'), isQuiet: true }) }}
    >
      <NotificationChoice {...notifications} look="main" />
    </StepCard>
  );
}
