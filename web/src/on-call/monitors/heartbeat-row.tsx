import type { HeartbeatMonitor } from '../../../../src/client/rpc/monitor-client.js';
import type { Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { ChannelLink } from '../../maintenance/channel-link.js';
import { agoText, inLargestUnit, momentText } from '../../maintenance/time-text.js';
import { Button } from '../../ui/controls/button.js';
import {
  EditIcon,
  LinkIcon,
  MoreIcon,
  MutedIcon,
  PauseIcon,
  PlayIcon,
  TrashIcon,
} from '../../ui/icons/icons.js';
import { StatusRow } from '../../ui/layout/status-row.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { statusOf } from './heartbeat-status.js';
import styles from './monitors.module.css';

export type HeartbeatAction = 'edit' | 'maintenance' | 'pause' | 'resume' | 'replace' | 'delete';

type HeartbeatRowProps = {
  readonly monitor: HeartbeatMonitor;
  readonly now: Time;
  /** The state may have changed since it was loaded. */
  readonly isStale: boolean;
  readonly onAction: (action: HeartbeatAction) => void;
};

const tones = {
  down: 'bad',
  broken: 'bad',
  late: 'warn',
  waiting: 'quiet',
  up: 'good',
  paused: 'quiet',
} as const;

export function HeartbeatRow({ monitor, now, isStale, onAction }: HeartbeatRowProps) {
  const { name, problem, canManage, maintenanceEndTime } = monitor;
  const status = statusOf(monitor);
  const items = itemsOf(monitor, onAction);
  const isPaused = status === 'paused';
  return (
    <StatusRow
      status={t(`monitors.states.${status}`)}
      tone={isStale && status === 'up' ? 'quiet' : tones[status]}
      title={<bdi>{name}</bdi>}
      note={
        <>
          <ChannelLink of={monitor} /> · {factsOf(monitor, now).join(' · ')}
          {problem !== undefined && !isPaused && (
            <span className={styles.problem}>{t(`monitors.problems.${problem}`)}</span>
          )}
          {maintenanceEndTime !== undefined && !isPaused && (
            <span className={styles.held}>
              {t('monitors.inMaintenance', { time: momentText(maintenanceEndTime, now) })}
            </span>
          )}
        </>
      }
      actions={
        items.length > 0 && (
          <>
            {canManage && !isPaused && problem === 'senderRemoved' && (
              <Button onClick={() => onAction('resume')}>{t('monitors.repair')}</Button>
            )}
            <MenuButton className={styles.more} label={t('forms.whatToDoWith', { name })} items={() => items}>
              <MoreIcon size={18} />
            </MenuButton>
          </>
        )
      }
    />
  );
}

function factsOf(monitor: HeartbeatMonitor, now: Time): string[] {
  const {
    state,
    lastCallTime,
    deadline,
    downTime,
    startTime,
    failed,
    excusedCount,
    cron,
    timeZone = '',
  } = monitor;
  const { count, unit } = inLargestUnit(monitor.periodSeconds);
  const facts = [
    cron ? `\u2066${cron} (${timeZone || 'UTC'})\u2069` : t(`monitors.every.${unit}`, { count }),
  ];
  if (startTime !== undefined) facts.push(t('monitors.started', { ago: agoText(startTime, now) }));
  if (failed && downTime !== undefined) facts.push(t('monitors.failed', { ago: agoText(downTime, now) }));
  else if (lastCallTime !== undefined)
    facts.push(t('monitors.lastCall', { ago: agoText(lastCallTime, now) }));
  else if (startTime === undefined) facts.push(t('monitors.neverCalled'));
  if (excusedCount > 0) facts.push(t('monitors.excused', { count: excusedCount }));
  if (deadline !== undefined && state !== 'up')
    facts.push(t('monitors.deadline', { time: momentText(deadline, now) }));
  return facts;
}

function itemsOf(monitor: HeartbeatMonitor, onAction: HeartbeatRowProps['onAction']): MenuItem[] {
  const item = (action: HeartbeatAction, icon: MenuItem['icon']): MenuItem => ({
    label: action === 'maintenance' ? t('maintenance.open') : t(`monitors.actions.${action}`),
    icon,
    opens: action !== 'resume',
    onSelect: () => onAction(action),
  });
  const items = monitor.canStartMaintenance ? [item('maintenance', <MutedIcon size={18} />)] : [];
  if (!monitor.canManage) return items;
  return [
    ...items,
    item('edit', <EditIcon size={18} />),
    monitor.state === 'paused'
      ? item('resume', <PlayIcon size={18} />)
      : item('pause', <PauseIcon size={18} />),
    item('replace', <LinkIcon size={18} />),
    { ...item('delete', <TrashIcon size={18} />), danger: true, beginsGroup: true },
  ];
}
