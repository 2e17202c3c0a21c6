import { useState } from 'react';
import type { ProviderName } from '../../../../src/client/integrations/paging-provider-client.js';
import { ProviderForm } from '../../admin/paging/provider-form.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { LinkedText } from '../../ui/text/linked-text.js';
import { Option, Options } from '../options.js';
import { goToStep, StepCard } from '../step-card.js';
import type { PagingStepProps } from './paging-step.js';

const providers = ['ntfy', 'pushover', 'twilio'] as const;

export function ProviderStep({ contacts: { kinds }, change, to }: PagingStepProps) {
  const connected = kinds.map((kind): ProviderName => (kind === 'sms' || kind === 'voice' ? 'twilio' : kind));
  const [provider, setProvider] = useState<ProviderName>(connected[0] ?? 'ntfy');
  const { problem, run } = useAction();
  const isConnected = connected.includes(provider);
  const onSaved = async () => {
    await change(async (calls) => calls.get());
    goToStep(to('phone'));
  };
  return (
    <StepCard
      title={t('pagingSetup.provider.title')}
      lead={t('pagingSetup.provider.lead')}
      {...(isConnected && { skip: to('phone'), isDone: true })}
    >
      <Options label={t('pagingSetup.steps.provider')}>
        {providers.map((one) => (
          <Option
            key={one}
            type="radio"
            name="provider"
            title={one === 'twilio' ? t('pagingSetup.provider.twilioName') : t(`urgent.story.method.${one}`)}
            text={t(`pagingSetup.provider.${one}`)}
            badge={connected.includes(one) ? t('pagingSetup.provider.connected') : undefined}
            checked={one === provider}
            onChange={() => setProvider(one)}
          />
        ))}
      </Options>
      {isConnected ? (
        <p>
          <LinkedText
            text={t('pagingSetup.provider.change')}
            href={formatRoute({ page: 'admin', part: 'paging' })}
          />
        </p>
      ) : (
        <ProviderForm
          key={provider}
          provider={provider}
          submitLabel={t('setup.continue')}
          onSaved={() => void run(onSaved)}
        />
      )}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </StepCard>
  );
}
