import { useState } from 'react';
import type { Integration } from '../../../../../src/client/integrations/integration-client.js';
import { currentRefusal } from '../../../../../src/client/integrations/integration-facts.js';
import { serverClock } from '../../../../../src/client/transport/server-clock.js';
import { t } from '../../../i18n/translate.js';
import { CheckIcon, ClockIcon, WarningIcon } from '../../../ui/icons/icons.js';
import { classes } from '../../../ui/styles/classes.js';
import styles from '../../monitors/monitors.module.css';
import { Refusal } from '../shared/integration-status.js';

type NextRequestProps = {
  readonly integration: Integration;
  /** Requests from before this was shown count too. Otherwise, they say nothing about a new setup. */
  readonly countsEarlier?: boolean;
};

/** Waits for a request from the monitoring tool, and says how it went. */
export function NextRequest({ integration, countsEarlier = false }: NextRequestProps) {
  const [before] = useState(countsEarlier ? undefined : integration);
  const refusal = currentRefusal(integration);
  if (refusal && refusal.time !== before?.lastRefused?.time) {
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
    integration.snsConfirmationUrl === '' && integration.lastAccepted?.time !== before?.lastAccepted?.time;
  return (
    <p role="status" className={classes(styles.call, isReceived && styles.good)}>
      {isReceived ? <CheckIcon size={18} /> : <ClockIcon size={18} />}
      {t(isReceived ? 'integrations.received' : 'integrations.listening')}
    </p>
  );
}
