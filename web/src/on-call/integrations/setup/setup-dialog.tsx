import { useState } from 'react';
import type {
  CreatedIntegration,
  Integration,
} from '../../../../../src/client/integrations/integration-client.js';
import { currentRefusal } from '../../../../../src/client/integrations/integration-facts.js';
import { serverClock } from '../../../../../src/client/transport/server-clock.js';
import { t } from '../../../i18n/translate.js';
import { linkOrigin } from '../../../session/service-addresses.js';
import { Button } from '../../../ui/controls/button.js';
import { Copyable } from '../../../ui/layout/copyable.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import { CheckIcon, ClockIcon, WarningIcon } from '../../../ui/icons/icons.js';
import { Dialog } from '../../../ui/layout/dialog.js';
import { classes } from '../../../ui/styles/classes.js';
import { isolated } from '../../../ui/text/bidi-isolate.js';
import styles from '../../monitors/monitors.module.css';
import { Refusal, SnsConfirmation } from '../shared/integration-status.js';
import { snippetsOf, toolName, tools } from './tools.js';
import type { Tool } from './tools.js';

type SetupDialogProps = {
  /** As it is now. */
  readonly integration: Integration;
  /** Without it, a placeholder stands for the secret, which the servers return only once. */
  readonly secret?: CreatedIntegration;
  readonly onDone: () => void;
  readonly onClose: () => void;
};

const placeholder = 'TOKEN';

/** Shows an integration's URL, and how to enter it in a monitoring tool. */
export function SetupDialog({ integration, secret, onDone, onClose }: SetupDialogProps) {
  const [tool, setTool] = useState<Tool>('alertmanager');
  const token = secret?.token ?? placeholder;
  const urls = (secret?.urls ?? [`/hooks/${token}`]).map((url) =>
    url.startsWith('/') ? linkOrigin() + url : url,
  );
  return (
    <Dialog
      isWide
      title={t('monitors.urlOf', { name: isolated(integration.name) })}
      description={secret ? t('bots.onlyNow') : t('integrations.setupText', { placeholder })}
      onClose={onClose}
    >
      {urls.map((url) => (
        <Copyable key={url} name={t('monitors.url')} text={url} />
      ))}
      <SelectField
        label={t('integrations.tool')}
        value={tool}
        options={tools.map((one) => [one, toolName(one)] as const)}
        hint={t(`integrations.toolHints.${tool}`)}
        onValue={setTool}
      />
      {snippetsOf(tool, { url: urls[0] ?? '', token }).map(([name, text]) => (
        <Copyable key={name} isLabeled name={name} text={text} />
      ))}
      <SnsConfirmation url={integration.snsConfirmationUrl} />
      <div className={styles.foot}>
        <NextRequest integration={integration} />
        <Button look="main" onClick={onDone}>
          {t('common.done')}
        </Button>
      </div>
    </Dialog>
  );
}

/** Requests from before the dialog opened say nothing about this setup. */
function NextRequest({ integration }: { readonly integration: Integration }) {
  const [before] = useState(integration);
  const refusal = currentRefusal(integration);
  if (refusal && refusal.time !== before.lastRefused?.time) {
    return (
      <p role="status" className={classes(styles.call, styles.problem)}>
        <WarningIcon size={18} />
        <span>
          <Refusal request={refusal} now={serverClock.time()} />
        </span>
      </p>
    );
  }
  // A request to confirm a subscription is accepted too, but it isn't an alert.
  const isReceived =
    integration.snsConfirmationUrl === '' && integration.lastAccepted?.time !== before.lastAccepted?.time;
  return (
    <p role="status" className={classes(styles.call, isReceived && styles.good)}>
      {isReceived ? <CheckIcon size={18} /> : <ClockIcon size={18} />}
      {t(isReceived ? 'integrations.received' : 'integrations.listening')}
    </p>
  );
}
