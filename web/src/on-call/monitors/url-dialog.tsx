import { useCallback, useState } from 'react';
import type {
  CreatedHeartbeat,
  HeartbeatMonitor,
  MonitorClient,
} from '../../../../src/client/rpc/monitor-client.js';
import { t } from '../../i18n/translate.js';
import { useMonitorData } from '../../maintenance/use-monitor-data.js';
import { linkOrigin } from '../../session/service-addresses.js';
import { Button } from '../../ui/controls/button.js';
import { Copyable } from '../../ui/layout/copyable.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import fields from '../../ui/controls/text-field.module.css';
import { Notice } from '../../ui/feedback/notice.js';
import { CheckIcon, ClockIcon, WarningIcon } from '../../ui/icons/icons.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { classes } from '../../ui/styles/classes.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './monitors.module.css';
import { alertmanagerSnippet, cronSnippet } from './snippets.js';

/** Shows a monitor's URL, which the servers tell only once, and how to call it. */
export function UrlDialog({
  monitor,
  urls: given,
  onClose,
}: CreatedHeartbeat & { readonly onClose: () => void }) {
  const [tool, setTool] = useState<'cron' | 'alertmanager'>('cron');
  const urls = given.map((url) => (url.startsWith('/') ? linkOrigin() + url : url));
  return (
    <Dialog
      isWide
      title={t('monitors.urlOf', { name: isolated(monitor.name) })}
      description={t('monitors.urlText')}
      onClose={onClose}
    >
      {urls.map((url) => (
        <Copyable key={url} name={t('monitors.url')} text={url} />
      ))}
      {monitor.problem !== undefined && (
        <Notice look="warn">{t(`monitors.problems.${monitor.problem}`)}</Notice>
      )}
      <RadioGroup
        label={t('monitors.example')}
        value={tool}
        options={[
          ['cron', t('monitors.tools.cron')],
          ['alertmanager', t('monitors.tools.alertmanager')],
        ]}
        onValue={setTool}
        hint={t(`monitors.toolHints.${tool}`)}
      />
      <Copyable
        name={t('monitors.example')}
        text={
          tool === 'cron' ? cronSnippet(urls, monitor.periodSeconds, monitor.cron) : alertmanagerSnippet(urls)
        }
      />
      {tool === 'cron' && (
        <p className={fields.hint}>
          {t('monitors.moreUrls', { start: 'URL/start', exit: '\u2066URL/$?\u2069' })}
        </p>
      )}
      <div className={styles.foot}>
        <FirstCall monitor={monitor} />
        <Button look="main" onClick={onClose}>
          {t('common.done')}
        </Button>
      </div>
    </Dialog>
  );
}

function FirstCall({ monitor }: { readonly monitor: HeartbeatMonitor }) {
  const read = useCallback(
    async (client: MonitorClient) =>
      (await client.listHeartbeats(monitor.conversationId)).find(({ id }) => id === monitor.id),
    [monitor],
  );
  const { value, problem } = useMonitorData(read, 2_000);
  // After a replacement, the old URL may have been called since `monitor` was loaded. The first response is the baseline.
  const [before, setBefore] = useState(monitor.lastCallTime === undefined ? monitor : undefined);
  if (!before && value) setBefore(value);
  const isCalled =
    before && value && (value.lastCallTime !== before.lastCallTime || (value.failed && !before.failed));
  if (isCalled) {
    return (
      <p role="status" className={classes(styles.call, value.failed ? styles.problem : styles.good)}>
        {value.failed ? <WarningIcon size={18} /> : <CheckIcon size={18} />}
        {t(value.failed ? 'monitors.calledWithFailure' : 'monitors.called')}
      </p>
    );
  }
  return (
    <p role="status" className={styles.call}>
      <ClockIcon size={18} />
      {problem || t('monitors.waitingForCall')}
    </p>
  );
}
