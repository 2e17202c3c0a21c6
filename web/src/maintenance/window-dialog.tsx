import { useCallback, useState } from 'react';
import {
  windowLimits,
  type AlertSource,
  type AlertSources,
  type MonitorClient,
} from '../../../src/client/rpc/monitor-client.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import { fieldValue } from '../../../src/platform/time/device-clock.js';
import { hour } from '../../../src/platform/time/durations.js';
import { t } from '../i18n/translate.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { SelectField } from '../ui/controls/select-field.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { showToast } from '../ui/feedback/toast.js';
import { useAction } from '../ui/feedback/use-action.js';
import { FormDialog } from '../ui/layout/form-dialog.js';
import { ChannelField, useChannels } from './channel-field.js';
import styles from './maintenance.module.css';
import { spanText } from './time-text.js';
import { useMonitorClient, useMonitorData } from './use-monitor-data.js';
import { useSourceName } from './use-source-name.js';
import { windowText } from './window-text.js';
import { windowTimes } from './window-times.js';

/** What the form starts with. */
export type WindowDraft = { readonly conversationId?: string | undefined; readonly source?: AlertSource };

type WindowDialogProps = WindowDraft & { readonly onStarted: () => void; readonly onClose: () => void };

const presetSeconds = [1_800, 3_600, 7_200, 14_400];
const wholeChannel: AlertSource = { kind: 'channel', id: '', name: '' };

/** Starts or schedules a maintenance window. */
export function WindowDialog({ onStarted, onClose, ...draft }: WindowDialogProps) {
  const client = useMonitorClient();
  const channels = useChannels();
  const named = useSourceName();
  const [conversationId, setConversationId] = useState(
    draft.conversationId ?? (channels.length === 1 ? channels[0]?.id : undefined) ?? '',
  );
  const [source, setSource] = useState(draft.source ?? wholeChannel);
  const [start, setStart] = useState<string>();
  const [end, setEnd] = useState<string | number>(3_600);
  const [reason, setReason] = useState('');
  const { busy, problem, run } = useAction();
  const read = useCallback(
    async (from: MonitorClient) => (conversationId === '' ? undefined : from.listSources(conversationId)),
    [conversationId],
  );
  const listed = useMonitorData(read);
  const refusal = refusalOf(listed.value);
  const now = serverClock.time();
  const times = windowTimes({ start, end }, now);
  const isReady = conversationId !== '' && refusal === undefined && times.problem === undefined;
  // The chosen source stays in the list even if it is gone, so that the field never shows another one.
  const sources = new Map(
    [wholeChannel, ...(listed.value?.sources ?? []), source].map((one) => [one.id, one]),
  );

  const submit = async () => {
    const started = await client.startWindow({
      conversationId,
      source,
      reason: reason.trim(),
      startTime: start === undefined ? undefined : times.startTime,
      ...(typeof end === 'number' ? { durationSeconds: end } : { endTime: times.endTime }),
    });
    showToast({ text: windowText({ ...started, source: named(source) }, serverClock.time()) });
    onStarted();
    onClose();
  };

  return (
    <FormDialog
      title={t('maintenance.title')}
      confirm={t(start === undefined ? 'maintenance.startNow' : 'maintenance.schedule')}
      isReady={isReady}
      busy={busy}
      problem={problem}
      noValidate
      onSubmit={() => void run(submit)}
      onClose={onClose}
    >
      <div className={styles.pair}>
        <ChannelField
          channels={channels}
          value={conversationId}
          onValue={(id) => {
            setConversationId(id);
            setSource(wholeChannel);
          }}
        />
        <SelectField
          label={t('maintenance.source')}
          value={source.id}
          options={[...sources.values()].map((one) => [one.id, sourceText(named(one))])}
          onValue={(id) => setSource(sources.get(id) ?? source)}
          disabled={conversationId === ''}
        />
      </div>
      {(refusal ?? listed.problem) !== '' && <Notice look="warn">{refusal ?? listed.problem}</Notice>}
      <RadioGroup
        label={t('maintenance.start')}
        value={start === undefined ? 'now' : 'later'}
        options={[
          ['now', t('maintenance.now')],
          ['later', t('maintenance.later')],
        ]}
        onValue={(when) => setStart(when === 'now' ? undefined : fieldValue(Math.ceil(now / hour) * hour))}
      />
      {start !== undefined && (
        <TextField
          label={t('maintenance.startTime')}
          type="datetime-local"
          value={start}
          onValue={setStart}
          problem={times.problem === 'start' ? t('maintenance.badStart') : undefined}
        />
      )}
      <RadioGroup
        label={t('maintenance.duration')}
        value={typeof end === 'number' ? String(end) : 'custom'}
        options={[
          ...presetSeconds.map((seconds) => [String(seconds), spanText(seconds, 'short')] as const),
          ['custom', t('maintenance.custom')],
        ]}
        onValue={(one) => setEnd(one === 'custom' ? fieldValue(times.endTime || now + hour) : Number(one))}
      />
      {typeof end === 'string' && (
        <TextField
          label={t('maintenance.endTime')}
          type="datetime-local"
          value={end}
          onValue={setEnd}
          problem={times.problem === 'end' ? t('maintenance.badEnd') : undefined}
        />
      )}
      <TextField
        label={t('maintenance.reason')}
        maxLength={windowLimits.maxReason}
        dir="auto"
        value={reason}
        onValue={setReason}
      />
      <p className={styles.summary}>
        {isReady && (
          <strong>{windowText({ ...times, source: named(source), active: start === undefined }, now)}</strong>
        )}
        {t('maintenance.effect')}
      </p>
    </FormDialog>
  );
}

function refusalOf(listed: AlertSources | undefined): string | undefined {
  if (!listed) return undefined;
  if (!listed.canStartMaintenance) return t('maintenance.denied');
  return listed.sources.every(({ kind }) => kind === 'channel') ? t('maintenance.noSources') : undefined;
}

function sourceText({ kind, name }: AlertSource): string {
  if (kind === 'channel') return t('maintenance.allSources');
  return kind === 'bot' ? name : t('maintenance.heartbeatSource', { name });
}
