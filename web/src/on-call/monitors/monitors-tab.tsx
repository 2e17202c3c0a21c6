import { useState } from 'react';
import type {
  CreatedHeartbeat,
  HeartbeatMonitor,
  MonitorClient,
} from '../../../../src/client/rpc/monitor-client.js';
import { t } from '../../i18n/translate.js';
import { useChannels } from '../../maintenance/channel-field.js';
import { LoadProblem } from '../../maintenance/load-problem.js';
import { useMonitorClient, useMonitorData } from '../../maintenance/use-monitor-data.js';
import { WindowDialog } from '../../maintenance/window-dialog.js';
import { WindowList } from '../../maintenance/window-list.js';
import { Button } from '../../ui/controls/button.js';
import { attempt } from '../../ui/feedback/attempt.js';
import { HeartbeatIcon, MutedIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { Section } from '../../ui/layout/section.js';
import { StatusRows } from '../../ui/layout/status-row.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { ConfirmDialog } from '../../ui/layout/confirm-dialog.js';
import { HeartbeatDialog } from './heartbeat-dialog.js';
import { HeartbeatRow, type HeartbeatAction } from './heartbeat-row.js';
import { worstFirst } from './heartbeat-status.js';
import { UrlDialog } from './url-dialog.js';

type Task =
  | { readonly action: 'edit' | 'maintenance'; readonly monitor?: HeartbeatMonitor }
  | { readonly action: 'pause' | 'replace' | 'delete'; readonly monitor: HeartbeatMonitor };

async function read(client: MonitorClient) {
  const [monitors, windows] = await Promise.all([client.listHeartbeats(), client.listWindows()]);
  return { monitors: worstFirst(monitors), windows };
}

/** The heartbeat monitors and maintenance windows of the user's channels. */
export function MonitorsTab() {
  const client = useMonitorClient();
  const data = useMonitorData(read);
  const channels = useChannels();
  const [task, setTask] = useState<Task>();
  const [newUrl, setNewUrl] = useState<CreatedHeartbeat>();
  if (!data.value) return data.problem === '' ? <PaneLoading /> : <LoadProblem data={data} />;

  const { monitors, windows } = data.value;
  const owned = channels.filter(({ group }) => group?.role === 'owner');
  const reload = () => void data.reload();
  const close = () => setTask(undefined);
  const act = (action: HeartbeatAction, monitor: HeartbeatMonitor) => {
    if (action === 'resume')
      void attempt(client.updateHeartbeat(monitor, { paused: false }).then(data.reload));
    else setTask({ action, monitor });
  };
  const change = async (action: Task['action'], monitor: HeartbeatMonitor) => {
    if (action === 'pause') await client.updateHeartbeat(monitor, { paused: true });
    else if (action === 'delete') await client.deleteHeartbeat(monitor);
    else setNewUrl({ monitor, urls: await client.replaceHeartbeatUrl(monitor) });
    reload();
  };

  const heartbeats = (
    <Section
      key="heartbeats"
      title={t('monitors.heartbeats')}
      actions={
        owned.length > 0 && <Button onClick={() => setTask({ action: 'edit' })}>{t('monitors.new')}</Button>
      }
    >
      {monitors.length === 0 ? (
        <EmptyState
          isInline
          icon={<HeartbeatIcon />}
          title={t('monitors.none')}
          text={t(owned.length > 0 ? 'monitors.noneText' : 'monitors.noneForMembers')}
        />
      ) : (
        <StatusRows label={t('monitors.heartbeats')}>
          {monitors.map((monitor) => (
            <HeartbeatRow
              key={`${monitor.conversationId} ${monitor.id}`}
              monitor={monitor}
              now={data.time}
              isStale={data.problem !== ''}
              onAction={(action) => act(action, monitor)}
            />
          ))}
        </StatusRows>
      )}
    </Section>
  );
  const maintenance = (
    <Section
      key="maintenance"
      title={t('maintenance.windows')}
      actions={
        channels.length > 0 && (
          <Button onClick={() => setTask({ action: 'maintenance' })}>{t('maintenance.new')}</Button>
        )
      }
    >
      {windows.length === 0 ? (
        <EmptyState
          isInline
          icon={<MutedIcon />}
          title={t('maintenance.none')}
          text={t('maintenance.noneText')}
        />
      ) : (
        <WindowList windows={windows} now={data.time} onEnded={data.reload} />
      )}
    </Section>
  );

  const monitor = task?.monitor;
  return (
    <>
      <LoadProblem data={data} />
      {/* A long list of monitors must not hide that pages are held back. */}
      {windows.some(({ active }) => active) ? [maintenance, heartbeats] : [heartbeats, maintenance]}
      {task?.action === 'edit' && (
        <HeartbeatDialog
          monitor={monitor}
          channels={owned}
          onSaved={reload}
          onUrl={setNewUrl}
          onClose={close}
        />
      )}
      {task?.action === 'maintenance' && (
        <WindowDialog
          conversationId={monitor?.conversationId}
          {...(monitor && { source: { kind: 'heartbeat', id: monitor.id, name: monitor.name } })}
          onStarted={reload}
          onClose={close}
        />
      )}
      {(task?.action === 'pause' || task?.action === 'replace' || task?.action === 'delete') && (
        <ConfirmDialog
          title={t(`monitors.${task.action}.question`, { name: isolated(task.monitor.name) })}
          text={t(`monitors.${task.action}.text`)}
          confirm={t(`monitors.${task.action}.confirm`)}
          look={task.action === 'pause' ? 'main' : 'danger'}
          change={async () => change(task.action, task.monitor)}
          onClose={close}
        />
      )}
      {newUrl && (
        <UrlDialog
          {...newUrl}
          onClose={() => {
            setNewUrl(undefined);
            reload();
          }}
        />
      )}
    </>
  );
}
