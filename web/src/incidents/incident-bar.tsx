import { useEffect, useEffectEvent, useSyncExternalStore, type ReactNode } from 'react';
import type { Time } from '../../../src/client/types.js';
import type { Incident } from '../../../src/client/incidents/incident-client.js';
import { useNarrow } from '../browser/use-media.js';
import { t } from '../i18n/translate.js';
import { usePeople, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import iconButton from '../ui/controls/icon-button.module.css';
import * as icons from '../ui/icons/icons.js';
import { StatusLabel } from '../ui/layout/status-row.js';
import { MenuButton } from '../ui/menus/menu-button.js';
import type { MenuItem } from '../ui/menus/menu.js';
import { ageText } from '../ui/time/age-text.js';
import { Timestamp } from '../ui/time/timestamp.js';
import styles from './incident-bar.module.css';
import {
  durationOf,
  isOverdue,
  leadText,
  linkTo,
  severityText,
  severityTone,
  statusText,
  wordsOf,
} from './incident-text.js';
import { setOpenIncident } from './marks.js';
import { incidentDialog, openIncidentDialog, type IncidentAction } from './open-dialog.js';
import { unfinishedName, unfinishedUpdate } from './unfinished-update.js';
import { useIncident } from './use-incident.js';
import { useMinute } from '../ui/time/use-minute.js';

type IncidentProps = { readonly incident: Incident };

const actionIcons = {
  update: icons.UpdateIcon,
  page: icons.OnCallIcon,
  timeline: icons.TimelineIcon,
  edit: icons.SettingsIcon,
  resolve: icons.DoubleCheckIcon,
  reopen: icons.IncidentIcon,
  review: icons.FileIcon,
} satisfies Record<IncidentAction, unknown>;

/** Below the header of an incident's channel. An ordinary channel has nothing here. */
export function IncidentBar({ conversationId }: { readonly conversationId: string }): ReactNode {
  const { state, problem, reload } = useIncident(conversationId);
  const onReload = useEffectEvent(reload);
  useEffect(() => {
    if (!state?.incident.joined) return undefined;
    const marked = state.entries.filter((entry) => entry.type === 'message');
    const marks = new Map(marked.map((entry) => [entry.message.seq, entry]));
    setOpenIncident({ conversationId, marks, reload: async () => onReload() });
    return () => setOpenIncident(undefined);
  }, [conversationId, state]);
  return state && <Bar incident={state.incident} isOutdated={problem !== ''} />;
}

function Bar({ incident, isOutdated }: IncidentProps & { readonly isOutdated: boolean }): ReactNode {
  const { nameOf } = usePeople();
  const now = useMinute();
  const tone = severityTone(incident);
  return (
    <section className={styles.bar} data-tone={tone} aria-label={t('incidents.incident')}>
      <div className={styles.facts}>
        <StatusLabel tone={tone}>{severityText(incident.severity)}</StatusLabel>
        <strong data-status={incident.status}>{statusText(incident.status)}</strong>
        <span className={styles.details}>
          <span>
            <icons.PersonIcon size={15} />
            {leadText(incident, nameOf)}
          </span>
          <span>
            <icons.ClockIcon size={15} />
            <span className="hidden-but-read">{t('incidents.duration')}</span>
            <Timestamp time={incident.declareTime} text={durationOf(incident, now)} />
          </span>
        </span>
      </div>
      <Actions incident={incident} isUpdateDue={isOverdue(incident, now)} />
      <LatestUpdate incident={incident} now={now} isOutdated={isOutdated} />
    </section>
  );
}

function Actions({ incident, isUpdateDue }: IncidentProps & { readonly isUpdateDue: boolean }): ReactNode {
  const { conversationId, status, joined, archived } = incident;
  const isNarrow = useNarrow();
  const { drafts } = useSession();
  useSyncExternalStore(drafts.subscribe, () => drafts.get(unfinishedName(conversationId)));
  const isDialogOpen =
    useSyncExternalStore(incidentDialog.subscribe, incidentDialog.getSnapshot) !== undefined;
  const unfinished =
    joined && !archived && !isDialogOpen ? unfinishedUpdate(drafts, conversationId) : undefined;
  const item = (kind: IncidentAction): MenuItem => {
    const Icon = actionIcons[kind];
    return {
      label: t(`incidents.actions.${kind}`),
      icon: <Icon size={18} />,
      opens: true,
      onSelect: () => openIncidentDialog({ kind, conversationId }),
    };
  };
  const isResolved = status === 'resolved';
  const ofMember: readonly IncidentAction[] =
    isResolved || archived
      ? ['review', 'timeline', 'edit', 'reopen']
      : ['update', 'timeline', 'page', 'edit', 'resolve'];
  const all =
    joined && !archived ? ofMember : ofMember.filter((kind) => kind === 'review' || kind === 'timeline');
  const others = all.filter((kind) => kind !== unfinished?.kind);
  const buttons = others.slice(0, (isNarrow || isResolved ? 2 : 3) - Number(unfinished !== undefined));
  const rest = others.slice(buttons.length);
  return (
    <div className={styles.actions}>
      {unfinished && (
        <Button className={styles.action} look="main" onClick={item(unfinished.kind).onSelect}>
          {t('incidents.finishUpdate')}
        </Button>
      )}
      {buttons.map((kind) => {
        const { label, icon, onSelect } = item(kind);
        const look = kind === 'update' && isUpdateDue ? 'main' : 'quiet';
        return (
          <Button key={kind} className={styles.action} look={look} onClick={onSelect}>
            {!isNarrow && icon}
            {label}
          </Button>
        );
      })}
      {rest.length > 0 && (
        <MenuButton
          className={iconButton.button}
          label={t('incidents.moreActions')}
          items={() => rest.map(item)}
        >
          <icons.MoreIcon size={18} />
        </MenuButton>
      )}
    </div>
  );
}

type LatestUpdateProps = IncidentProps & { readonly now: Time; readonly isOutdated: boolean };

function LatestUpdate({ incident, now, isOutdated }: LatestUpdateProps): ReactNode {
  const { nameOf } = usePeople();
  const { latestUpdate: update } = incident;
  const warning = isOutdated ? t('incidents.outdated') : isOverdue(incident, now) && t('incidents.overdue');
  if (!update && !warning && incident.status === 'resolved') return null;
  return (
    <p className={styles.update}>
      {warning && (
        <strong className={styles.warning}>
          <icons.WarningIcon size={14} />
          {warning}
        </strong>
      )}
      {update ? (
        <a href={linkTo(update)}>
          <span className={styles.author}>
            <icons.UpdateIcon size={15} />
            <bdi>{update.senderDeleted ? t('common.deletedAccount') : nameOf(update.sender)}</bdi>
            {' · '}
            <Timestamp
              time={update.createTime}
              text={ageText(update.createTime, Math.max(now, update.createTime))}
            />
          </span>{' '}
          <bdi>{wordsOf(update, nameOf)}</bdi>
        </a>
      ) : (
        <span className={styles.author}>{t('incidents.noUpdate')}</span>
      )}
    </p>
  );
}
