import { useState } from 'react';
import { t } from '../i18n/translate.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { LazyBoundary, NotLoaded } from '../ui/lazy/lazy-boundary.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import { DefaultChannels } from './default-channels.js';
import { StepCard, type StepProps } from './step-card.js';

const ImportFlow = lazy(async () => (await import('../admin/import/import-flow.js')).ImportFlow);

export function ImportStep(props: StepProps) {
  const [isImported, setImported] = useState(false);
  if (isImported) return <DefaultChannels {...props} />;
  return (
    <StepCard title={t('setup.content.import')} lead={t('setup.import.lead')} back="content" skip="people">
      <LazyBoundary waiting={<PaneLoading />} failed={(retry) => <NotLoaded retry={retry} />}>
        <ImportFlow doneLabel={t('setup.continue')} onDone={() => setImported(true)} />
      </LazyBoundary>
    </StepCard>
  );
}
