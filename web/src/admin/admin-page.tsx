import type { ReactElement } from 'react';
import { BotsTab } from '../bots/bots-tab.js';
import { PageHeader } from '../connection/page-header.js';
import { t } from '../i18n/translate.js';
import { formatRoute, type AdminPart } from '../navigation/route.js';
import { runsService, useStanding } from '../session/service-role.js';
import { Notice } from '../ui/feedback/notice.js';
import { MenuPage } from '../ui/layout/menu-page.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { AccessTab } from './access-tab.js';
import { AccountsTab } from './accounts-tab.js';
import { adminScreens, type AdminScreenId } from './admin-screens.js';
import { AuditLogTab } from './audit-log-tab.js';
import { DrillsTab } from './drills-tab.js';
import { GroupsTab } from './groups-tab.js';
import { ImportTab } from './import/import-tab.js';
import { InvitePeople } from './invitations/invite-people.js';
import { MailTab } from './mail/mail-tab.js';
import { OverviewTab } from './overview/overview-tab.js';
import { PagingTab } from './paging/paging-tab.js';
import { ReportsTab } from './reports-tab.js';
import { RetentionTab } from './retention-tab.js';
import { ServersTab } from './servers-tab.js';
import { TeamsTab } from './teams-tab.js';
import { useReports } from './use-reports.js';

/** The administration of the service. */
export function AdminPage({ part }: { readonly part: AdminPart | undefined }) {
  const { role, openReports = 0, isAssumed = false } = useStanding() ?? {};
  const reports = useReports(runsService(role), `${part} ${openReports}`);
  const shown = part ?? 'overview';
  const links = adminScreens(role).map(({ id, route, name, group, Icon }) => ({
    href: formatRoute(route),
    label: t(name),
    icon: <Icon size={18} />,
    group: group && t(group),
    isCurrent: id === shown,
    count: id === 'reports' ? reports.count : '',
  }));
  const contents: Record<AdminScreenId, ReactElement> = {
    overview: <OverviewTab />,
    accounts: <AccountsTab isOwner={role === 'owner'} />,
    invitations: <InvitePeople />,
    teams: <TeamsTab />,
    access: <AccessTab />,
    groups: <GroupsTab />,
    bots: <BotsTab />,
    reports: <ReportsTab reports={reports} />,
    keep: <RetentionTab />,
    import: <ImportTab />,
    paging: <PagingTab />,
    drills: <DrillsTab />,
    mail: <MailTab />,
    servers: <ServersTab />,
    log: <AuditLogTab />,
  };
  const title = t('common.administration');
  const header = <PageHeader title={title} note={role === 'owner' ? t('admin.youOwn') : undefined} />;
  return (
    <MenuPage header={header} label={title} links={links}>
      {role === undefined && <PaneLoading />}
      {role !== undefined && !runsService(role) && !isAssumed && (
        <Notice look="warn">{t('admin.staffOnly')}</Notice>
      )}
      {/* During an outage, no server can confirm the role. The overview says what is wrong. */}
      {isAssumed ? contents.overview : runsService(role) && contents[shown]}
    </MenuPage>
  );
}
