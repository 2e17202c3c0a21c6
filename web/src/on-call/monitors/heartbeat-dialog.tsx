import { useState } from 'react';
import {
  heartbeatLimits,
  heartbeatNamePattern,
  type CreatedHeartbeat,
  type HeartbeatMonitor,
} from '../../../../src/client/rpc/monitor-client.js';
import type { Conversation } from '../../../../src/client/types.js';
import { unitSeconds } from '../../../../src/platform/time/time-units.js';
import { t } from '../../i18n/translate.js';
import { ChannelField } from '../../maintenance/channel-field.js';
import shared from '../../maintenance/maintenance.module.css';
import { useMonitorClient } from '../../maintenance/use-monitor-data.js';
import { ownZone } from '../../notifications/quiet-hours/use-quiet.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { TextField } from '../../ui/controls/text-field.js';
import { ZoneField } from '../../ui/controls/zone-field.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { forNames } from '../../ui/input/typing.js';
import { FormDialog } from '../../ui/layout/form-dialog.js';
import { secondsOf, SpanField, spanOf } from './span-field.js';

type HeartbeatDialogProps = {
  /** Undefined creates a monitor. */
  readonly monitor: HeartbeatMonitor | undefined;
  /** Where the user may create one. */
  readonly channels: readonly Conversation[];
  readonly onSaved: () => void;
  readonly onUrl: (url: CreatedHeartbeat) => void;
  readonly onClose: () => void;
};

const { minSeconds, maxPeriodSeconds, maxGraceSeconds, defaultGraceSeconds } = heartbeatLimits;

export function HeartbeatDialog({ monitor, channels, onSaved, onUrl, onClose }: HeartbeatDialogProps) {
  const client = useMonitorClient();
  const [name, setName] = useState(monitor?.name ?? '');
  const [conversationId, setConversationId] = useState(
    monitor?.conversationId ?? (channels.length === 1 ? channels[0]?.id : undefined) ?? '',
  );
  const [period, setPeriod] = useState(spanOf(monitor?.periodSeconds ?? unitSeconds.day));
  const [kind, setKind] = useState<'period' | 'cron'>(monitor?.cron ? 'cron' : 'period');
  const [cron, setCron] = useState(monitor?.cron ?? '');
  const [timeZone, setTimeZone] = useState(monitor?.cron ? (monitor.timeZone ?? '') || 'UTC' : ownZone());
  const [typedGrace, setGrace] = useState(monitor && spanOf(monitor.graceSeconds));
  const [isChecked, setChecked] = useState(false);
  const { busy, problem, run } = useAction();
  const isCron = kind === 'cron';
  const periodSeconds = secondsOf(period);
  // Until the user sets it, the grace time follows the period: an hour is fine for a backup, but not for a watchdog.
  const grace =
    typedGrace ??
    spanOf(!isCron && periodSeconds >= unitSeconds.day ? unitSeconds.hour : defaultGraceSeconds);
  const schedule = isCron ? { periodSeconds: 0, cron: cron.trim(), timeZone } : { periodSeconds, cron: '' };
  const settings = { name: name.trim(), graceSeconds: secondsOf(grace), ...schedule };
  const valid = {
    name: heartbeatNamePattern.test(settings.name),
    channel: conversationId !== '',
    period: isCron || (periodSeconds >= minSeconds && periodSeconds <= maxPeriodSeconds),
    // The server checks the rest.
    cron: !isCron || /^(@\w+|\S+(\s+\S+){4})$/.test(settings.cron),
    grace: settings.graceSeconds >= minSeconds && settings.graceSeconds <= maxGraceSeconds,
  };
  const problemOf = (field: keyof typeof valid) =>
    isChecked && !valid[field] ? t(`monitors.bad.${field}`) : undefined;

  const submit = async () => {
    setChecked(true);
    if (Object.values(valid).includes(false)) return;
    await run(async () => {
      if (monitor)
        await client.updateHeartbeat(monitor, { ...settings, ...(isCron && { periodSeconds: undefined }) });
      else onUrl(await client.createHeartbeat(conversationId, settings));
      onSaved();
      onClose();
    });
  };

  return (
    <FormDialog
      title={t(monitor ? 'monitors.edit' : 'monitors.new')}
      description={monitor ? undefined : t('monitors.newText')}
      confirm={t(monitor ? 'common.save' : 'common.create')}
      busy={busy}
      problem={problem}
      noValidate
      onSubmit={() => void submit()}
      onClose={onClose}
    >
      <TextField
        label={t('common.name')}
        placeholder={t('monitors.nameExample')}
        autoFocus
        autoComplete="off"
        value={name}
        onValue={setName}
        problem={problemOf('name')}
      />
      {!monitor && (
        <ChannelField
          channels={channels}
          hint={t('monitors.channelHint')}
          problem={problemOf('channel')}
          value={conversationId}
          onValue={setConversationId}
        />
      )}
      <RadioGroup
        label={t('monitors.schedule')}
        value={kind}
        options={[
          ['period', t('monitors.period')],
          ['cron', t('monitors.cron')],
        ]}
        onValue={setKind}
      />
      <div className={shared.pair}>
        {isCron ? (
          <>
            <TextField
              {...forNames}
              dir="ltr"
              label={t('monitors.cron')}
              placeholder="30 2 * * 1-5"
              hint={t('monitors.cronHint')}
              problem={problemOf('cron')}
              value={cron}
              onValue={setCron}
            />
            <ZoneField value={timeZone} onValue={setTimeZone} />
          </>
        ) : (
          <SpanField
            label={t('monitors.period')}
            hint={t('monitors.periodHint')}
            problem={problemOf('period')}
            value={period}
            onValue={setPeriod}
          />
        )}
        <SpanField
          label={t('monitors.grace')}
          hint={t('monitors.graceHint')}
          problem={problemOf('grace')}
          value={grace}
          onValue={setGrace}
        />
      </div>
    </FormDialog>
  );
}
