import { useState } from 'react';
import { t } from '../../i18n/translate.js';
import { NextRequest } from '../../on-call/integrations/setup/next-request.js';
import { ToolField, ToolSettings } from '../../on-call/integrations/setup/tool-settings.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { ConfirmDialog } from '../../ui/layout/confirm-dialog.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { StepCard } from '../step-card.js';
import { NeedsStep } from './needs-step.js';
import type { PagingStepProps } from './paging-step.js';
import type { NewIntegration } from './use-new-integration.js';

export function ToolStep({ channel, to, state }: PagingStepProps & { readonly state: NewIntegration }) {
  const { tool, setTool, integration, secret, isLoaded, problem, create, replaceUrl } = state;
  const [isReplacing, setReplacing] = useState(false);
  return (
    <StepCard
      title={t('pagingSetup.tool.title')}
      lead={t('pagingSetup.tool.lead')}
      back={to('on-call')}
      {...(integration && { skip: to('test'), isDone: true })}
      {...(!integration &&
        channel &&
        isLoaded && { submit: { label: t('pagingSetup.tool.create'), run: create } })}
    >
      {channel ? <ToolField value={tool} onValue={setTool} /> : <NeedsStep step="on-call" to={to} />}
      {problem !== '' && <Notice look="warn">{problem}</Notice>}
      {integration && (
        <>
          {secret && <Notice>{t('bots.onlyNow')}</Notice>}
          <ToolSettings tool={tool} integration={integration} secret={secret} />
          {!secret && (
            <div>
              <Button onClick={() => setReplacing(true)}>{t('monitors.actions.replace')}</Button>
            </div>
          )}
          <NextRequest key={integration.id} integration={integration} countsEarlier />
        </>
      )}
      {integration && isReplacing && (
        <ConfirmDialog
          title={t('monitors.replace.question', { name: isolated(integration.name) })}
          text={t('integrations.replaceText')}
          confirm={t('monitors.replace.confirm')}
          change={async () => replaceUrl(integration)}
          onClose={() => setReplacing(false)}
        />
      )}
    </StepCard>
  );
}
