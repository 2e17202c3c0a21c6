import { t } from '../i18n/translate.js';
import { formatRoute, readdress } from '../navigation/route.js';
import { LinkedText } from '../ui/text/linked-text.js';
import form from '../ui/styles/form.module.css';
import { StepCard, type StepProps } from './step-card.js';
import { openSteps } from './steps.js';

/** Names what was skipped, and ends the guided setup for all owners. */
export function FinishStep({ state, save }: StepProps) {
  const skipped = openSteps(state);
  const run = async () => {
    await save({ finishGuide: true });
    const [first] = state.defaultGroups;
    if (first) readdress({ page: 'conversation', id: first.id });
    // The owner need not be a member of any imported channel.
    else if (state.completedSteps?.includes('import')) readdress({ page: 'groups' });
  };
  return (
    <StepCard
      title={skipped.length > 0 ? t('setup.finish.almost') : t('setup.finish.title')}
      lead={t('setup.finish.lead')}
      back="notifications"
      submit={{ label: t('setup.finish.button'), run }}
    >
      {skipped.length > 0 && (
        <div>
          <p>{t('setup.finish.skipped')}</p>
          <ul className={form.facts}>
            {skipped.map((part) => (
              <li key={part}>
                <a href={formatRoute({ page: 'setup', part })}>{t(`setup.${part}.title`)}</a>
              </li>
            ))}
          </ul>
        </div>
      )}
      <p>
        <LinkedText text={t('setup.finish.overview')} href={formatRoute({ page: 'admin' })} />
      </p>
    </StepCard>
  );
}
