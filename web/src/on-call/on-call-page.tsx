import { PageHeader } from '../connection/page-header.js';
import { ReachSentence } from '../contact-methods/reach-sentence.js';
import { t } from '../i18n/translate.js';
import { IncidentsTab } from '../incidents/lazy.js';
import { formatRoute, onCallParts, type OnCallRoute } from '../navigation/route.js';
import { TabbedPage } from '../ui/layout/tabbed-page.js';
import { LazyBoundary, NotLoaded } from '../ui/lazy/lazy-boundary.js';
import { AlertsTab } from './alerts/alerts-tab.js';
import { OpenAlerts } from './alerts/open-alerts.js';
import { EscalationTab } from './escalation/escalation-tab.js';
import { MissingPaging } from './escalation/setup-offer.js';
import { IntegrationsTab } from './integrations/integrations-tab.js';
import { CurrentMaintenance } from './monitors/current-maintenance.js';
import { MonitorsTab } from './monitors/monitors-tab.js';
import { ReportTab } from './report/report-tab.js';
import { Overview } from './schedules/overview.js';
import { SchedulePage } from './schedules/schedule-page.js';
import { SchedulesTab } from './schedules/schedules-tab.js';

/** Who is on call, and the alerts, integrations, monitors and escalation of the user's channels. */
export function OnCallPage({ route: { part, name } }: { readonly route: OnCallRoute }) {
  const tabs = [undefined, ...onCallParts].map((one) => ({
    href: formatRoute({ page: 'on-call', part: one }),
    label: t(`onCall.parts.${one ?? 'overview'}`),
    isCurrent: one === part,
  }));
  return (
    <TabbedPage header={<PageHeader title={t('app.onCall')} />} label={t('app.onCall')} tabs={tabs} isWide>
      {part === 'alerts' && <AlertsTab />}
      {part === 'incidents' && (
        <LazyBoundary failed={(retry) => <NotLoaded retry={retry} />}>
          <IncidentsTab />
        </LazyBoundary>
      )}
      {part === 'integrations' && <IntegrationsTab id={name} />}
      {part === 'monitors' && <MonitorsTab />}
      {part === 'escalation' && <EscalationTab />}
      {part === 'report' && <ReportTab />}
      {part === undefined && (
        <Overview
          reach={<ReachSentence />}
          alerts={
            <>
              <OpenAlerts limit={5} />
              <MissingPaging />
              <CurrentMaintenance />
            </>
          }
        />
      )}
      {part === 'schedules' &&
        (name === undefined ? <SchedulesTab /> : <SchedulePage key={name} name={name} />)}
    </TabbedPage>
  );
}
