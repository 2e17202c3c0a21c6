import { useMemo, useRef, type ReactNode } from 'react';
import { IncidentClient, type Incident } from '../../../src/client/incidents/incident-client.js';
import type { Time } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { formatRoute } from '../navigation/route.js';
import { useServiceRole } from '../session/service-role.js';
import { usePeople } from '../session/session-context.js';
import { useLiveList, type ListSource } from '../session/use-live-list.js';
import { usePolling } from '../session/use-polling.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { IncidentIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';
import { Section } from '../ui/layout/section.js';
import { StatusRow, StatusRows } from '../ui/layout/status-row.js';
import { dateAndTime } from '../ui/time/long-times.js';
import {
  durationOf,
  isOverdue,
  leadText,
  severityText,
  severityTone,
  statusText,
  wordsOf,
} from './incident-text.js';
import styles from './incidents-tab.module.css';
import { openIncidentDialog } from './open-dialog.js';
import { useMinute } from '../ui/time/use-minute.js';

/** Milliseconds between loads. Only members get events, and the list has other people's public incidents too. */
const interval = 20_000;
const pageSize = 50;

type Listed = { readonly incidents: readonly Incident[]; readonly hasMore: boolean };

export function IncidentsTab(): ReactNode {
  const wanted = useRef(pageSize);
  const source = useMemo(() => listSource(wanted), []);
  const { items: [listed] = [], problem, list } = useLiveList(source);
  usePolling(list, interval);
  const more = useAction();
  const now = useMinute();
  const declare = useServiceRole() !== 'guest' && (
    <Button look="main" onClick={() => openIncidentDialog({ kind: 'declare' })}>
      {t('incidents.declare')}
    </Button>
  );
  const notice = problem !== '' && <Notice look={listed ? 'warn' : 'bad'}>{problem}</Notice>;
  if (!listed) return notice || <p role="status">{t('common.loading')}</p>;
  if (listed.incidents.length === 0)
    return (
      <>
        {notice}
        <EmptyState
          icon={<IncidentIcon size={28} />}
          title={t('incidents.none')}
          text={t('incidents.noneText')}
        >
          {declare}
        </EmptyState>
      </>
    );
  const rows = (part: 'open' | 'resolved' | 'archived'): readonly ReactNode[] =>
    listed.incidents
      .filter((one) => (one.status === 'resolved' ? 'resolved' : one.archived ? 'archived' : 'open') === part)
      .map((incident) => <IncidentRow key={incident.conversationId} incident={incident} now={now} />);
  const [open, resolved, archived] = [rows('open'), rows('resolved'), rows('archived')];
  const showMore = async (): Promise<void> => {
    wanted.current = listed.incidents.length + pageSize;
    await list?.load();
  };
  return (
    <>
      {notice}
      <Section
        title={t('incidents.openOnes')}
        lead={open.length === 0 ? t('incidents.noneOpen') : undefined}
        actions={declare}
      >
        {open.length > 0 && <StatusRows>{open}</StatusRows>}
      </Section>
      {resolved.length > 0 && (
        <Section title={t('incidents.resolvedOnes')}>
          <StatusRows>{resolved}</StatusRows>
        </Section>
      )}
      {archived.length > 0 && (
        <Section title={t('menus.archived')}>
          <StatusRows>{archived}</StatusRows>
        </Section>
      )}
      {listed.hasMore && (
        <Button className={styles.more} busy={more.busy} onClick={() => void more.run(showMore)}>
          {t('forms.showMore')}
        </Button>
      )}
    </>
  );
}

function listSource(wanted: { readonly current: number }): ListSource<Listed> {
  let shown: readonly Incident[] = [];
  const showsUpdateOf = (id: string): boolean => shown.some((one) => one.latestUpdate?.conversationId === id);
  return {
    load: async (client, signal) => {
      const found = new Map<string, Incident>();
      let pageToken = '';
      do {
        const page = await IncidentClient.of(client).list({ pageToken, pageSize }, { signal });
        for (const incident of page.incidents) found.set(incident.conversationId, incident);
        pageToken = page.nextPageToken;
      } while (pageToken !== '' && found.size < wanted.current);
      shown = [...found.values()];
      return [{ incidents: shown, hasMore: pageToken !== '' }];
    },
    changed: (event) => {
      if (event.type === 'messageChanged') return showsUpdateOf(event.message.conversationId);
      if (event.type === 'messageDeleted') return showsUpdateOf(event.conversationId);
      return event.type === 'incidentChanged' || event.type === 'conversationLeft';
    },
    pause: () => 500,
  };
}

function IncidentRow({ incident, now }: { readonly incident: Incident; readonly now: Time }): ReactNode {
  const { nameOf } = usePeople();
  const { conversationId, title, severity, status, visibility, declareTime, latestUpdate } = incident;
  const facts = [
    status === 'resolved' ? dateAndTime(declareTime) : statusText(status),
    leadText(incident, nameOf),
    durationOf(incident, now),
    visibility === 'private' && t('groups.joins.invited'),
    visibility === 'encrypted' && t('encrypted.short'),
  ];
  return (
    <StatusRow
      status={severityText(severity)}
      tone={severityTone(incident)}
      href={formatRoute({ page: 'conversation', id: conversationId })}
      title={<bdi>{title}</bdi>}
      note={
        <>
          {facts.filter(Boolean).join(' · ')}
          {isOverdue(incident, now) && <span className={styles.overdue}> · {t('incidents.overdue')}</span>}
        </>
      }
    >
      {latestUpdate && status !== 'resolved' && (
        <p className={styles.latest}>
          <bdi>{wordsOf(latestUpdate, nameOf)}</bdi>
        </p>
      )}
    </StatusRow>
  );
}
