import { useEffect, useState } from 'react';
import { AddForm } from '../../contact-methods/add-form.js';
import { CodeForm } from '../../contact-methods/code-form.js';
import { reachText } from '../../contact-methods/contact-text.js';
import { language } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { goToStep, StepCard } from '../step-card.js';
import { NeedsStep } from './needs-step.js';
import type { PagingStepProps } from './paging-step.js';

export function PhoneStep(props: PagingStepProps) {
  const { contacts, to } = props;
  const isReady = contacts.methods.some(({ state }) => state === 'ready');
  return (
    <StepCard
      title={t('pagingSetup.phone.title')}
      lead={t('pagingSetup.phone.lead')}
      back={to('provider')}
      skip={to('on-call')}
      isDone={isReady}
    >
      {isReady && <Notice look="good">{reachText(contacts)}</Notice>}
      {!isReady &&
        (contacts.kinds.length > 0 ? <NewMethod {...props} /> : <NeedsStep step="provider" to={to} />)}
    </StepCard>
  );
}

function NewMethod({ contacts, change, to }: PagingStepProps) {
  const { kinds, methods } = contacts;
  const method = methods.findLast(({ state }) => state === 'unverified');
  const { busy, problem, run } = useAction();
  // ntfy needs no address, so there is nothing to ask.
  const [isAutomatic] = useState(kinds.join() === 'ntfy' && methods.length === 0);
  useEffect(() => {
    if (!isAutomatic) return;
    const wish = { kind: 'ntfy', address: '', delaySeconds: 0, language } as const;
    void run(async () => change(async (calls) => (await calls.add(wish)).contacts));
  }, [isAutomatic]);
  const remove = async (id: string) =>
    change(async (calls) => {
      await calls.remove(id);
      return calls.get();
    });
  return (
    <>
      {method && (
        <CodeForm
          method={method}
          contacts={contacts}
          change={change}
          onVerified={() => goToStep(to('on-call'))}
        >
          {kinds.join() !== 'ntfy' && (
            <Button busy={busy} onClick={() => void run(async () => remove(method.id))}>
              {t('pagingSetup.phone.startOver')}
            </Button>
          )}
        </CodeForm>
      )}
      {!method &&
        (isAutomatic && problem === '' ? (
          <PaneLoading />
        ) : (
          <AddForm contacts={contacts} change={change} isFirst />
        ))}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </>
  );
}
