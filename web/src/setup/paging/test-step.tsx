import { useState } from 'react';
import type { Integration } from '../../../../src/client/integrations/integration-client.js';
import { ManualLink } from '../../contact-methods/manual-link.js';
import { t } from '../../i18n/translate.js';
import { go } from '../../navigation/route.js';
import { TestAlert } from '../../on-call/integrations/setup/test-alert.js';
import { areLinksLocal } from '../../session/service-addresses.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Option, Options } from '../options.js';
import { StepCard } from '../step-card.js';
import { useGuide } from '../use-guide.js';
import { NeedsStep } from './needs-step.js';
import type { PagingStepProps } from './paging-step.js';
import styles from './paging.module.css';

type TestStepProps = PagingStepProps & { readonly integration: Integration | undefined };

export function TestStep(props: TestStepProps) {
  const { contacts, channel, to, integration } = props;
  const isGuided = useGuide().state?.completedSteps !== undefined;
  const [isSent, setSent] = useState(false);
  const finish = (): Promise<void> => {
    go(isGuided ? { page: 'setup' } : { page: 'on-call', part: 'escalation' });
    return Promise.resolve();
  };
  return (
    <StepCard
      title={t('pagingSetup.test.title')}
      lead={t('pagingSetup.test.lead')}
      back={to('tool')}
      submit={{ label: t(isGuided ? 'setup.resume' : 'common.done'), isQuiet: !isSent, run: finish }}
    >
      <TextChoice {...props} />
      {!contacts.methods.some(({ state }) => state === 'ready') && <NeedsStep step="phone" to={to} />}
      {integration ? (
        <div className={styles.part}>
          <h3>{t('pagingSetup.test.ring')}</h3>
          <p className={styles.note}>
            {t('pagingSetup.test.silent')}{' '}
            <ManualLink page="docs/user/silent-mode.md">{t('contact.silentLink')}</ManualLink>
          </p>
          <TestAlert integration={integration} onSent={() => setSent(true)} />
        </div>
      ) : (
        <NeedsStep step={channel ? 'tool' : 'on-call'} to={to} />
      )}
      {areLinksLocal() && (
        <Notice look="warn">
          {t('pagingSetup.test.localhost')}{' '}
          <ManualLink page="docs/admin/public-url.md">{t('pagingSetup.publicUrl')}</ManualLink>
        </Notice>
      )}
    </StepCard>
  );
}

/** The workspace's choice of what providers may see. It takes effect at once. */
function TextChoice({ contacts, change }: PagingStepProps) {
  const [pending, setPending] = useState<boolean>();
  const { problem, run } = useAction();
  const choose = async (withText: boolean) => {
    setPending(withText);
    await run(async () =>
      change(async (calls) => {
        await calls.updatePaging({ withText });
        // The owner's own choice would otherwise hide the text from the test.
        return withText ? calls.update({ withText }) : calls.get();
      }),
    );
    setPending(undefined);
  };
  return (
    <div className={styles.part}>
      <h3>{t('pagingSetup.text.question')}</h3>
      <Options label={t('pagingSetup.text.question')}>
        {([true, false] as const).map((withText) => (
          <Option
            key={String(withText)}
            type="radio"
            name="text"
            title={t(withText ? 'pagingSetup.text.yes' : 'pagingSetup.text.no')}
            text={t(withText ? 'pagingSetup.text.yesHint' : 'pagingSetup.text.noHint')}
            checked={withText === (pending ?? contacts.textAllowed)}
            onChange={() => void choose(withText)}
          />
        ))}
      </Options>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </div>
  );
}
