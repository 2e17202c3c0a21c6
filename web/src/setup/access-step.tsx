import { useState } from 'react';
import { t } from '../i18n/translate.js';
import { Notice } from '../ui/feedback/notice.js';
import { Option, Options } from './options.js';
import { goToStep, StepCard, type StepProps } from './step-card.js';
import type { Registration } from './use-guide.js';

const ways: readonly Registration[] = ['invited', 'open', 'closed'];

/** Asks who can create an account. */
export function AccessStep({ state, save }: StepProps) {
  const [chosen, setChosen] = useState<Registration>();
  const registration =
    chosen ?? (state.registration === 'local' ? undefined : state.registration) ?? 'invited';
  const run = async () => {
    await save({ completeStep: 'access' }, registration);
    goToStep('content');
  };
  return (
    <StepCard title={t('setup.access.title')} lead={t('setup.access.lead')} back="name" submit={{ run }}>
      <Options label={t('admin.whoJoins')}>
        {ways.map((way) => (
          <Option
            key={way}
            type="radio"
            name="registration"
            title={t(`admin.registration.${way}`)}
            text={t(`admin.registrationHints.${way}`)}
            badge={way === 'invited' ? t('setup.recommended') : undefined}
            checked={way === registration}
            onChange={() => setChosen(way)}
          />
        ))}
      </Options>
      {registration === 'open' && <Notice look="warn">{t('setup.access.openWarning')}</Notice>}
      {registration === 'closed' && <Notice look="warn">{t('admin.setup.closed')}</Notice>}
    </StepCard>
  );
}
