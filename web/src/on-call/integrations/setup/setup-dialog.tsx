import { useState } from 'react';
import type {
  CreatedIntegration,
  Integration,
} from '../../../../../src/client/integrations/integration-client.js';
import { t } from '../../../i18n/translate.js';
import { Button } from '../../../ui/controls/button.js';
import { Dialog } from '../../../ui/layout/dialog.js';
import { isolated } from '../../../ui/text/bidi-isolate.js';
import styles from '../../monitors/monitors.module.css';
import { NextRequest } from './next-request.js';
import { ToolField, ToolSettings } from './tool-settings.js';
import type { Tool } from './tools.js';

type SetupDialogProps = {
  /** As it is now. */
  readonly integration: Integration;
  readonly secret?: CreatedIntegration;
  readonly onDone: () => void;
  readonly onClose: () => void;
};

/** Shows an integration's URL, and how to enter it in a monitoring tool. */
export function SetupDialog({ integration, secret, onDone, onClose }: SetupDialogProps) {
  const [tool, setTool] = useState<Tool>('alertmanager');
  return (
    <Dialog
      isWide
      title={t('monitors.urlOf', { name: isolated(integration.name) })}
      {...(secret && { description: t('bots.onlyNow') })}
      onClose={onClose}
    >
      <ToolField value={tool} onValue={setTool} />
      <ToolSettings tool={tool} integration={integration} secret={secret} />
      <div className={styles.foot}>
        <NextRequest integration={integration} />
        <Button look="main" onClick={onDone}>
          {t('common.done')}
        </Button>
      </div>
    </Dialog>
  );
}
