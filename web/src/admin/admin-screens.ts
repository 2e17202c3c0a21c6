import type { ComponentType } from 'react';
import type { ServiceRole } from '../../../src/client/types.js';
import type { MessageKey } from '../i18n/translate.js';
import type { AdminPart, Route } from '../navigation/route.js';
import { runsService } from '../session/service-role.js';
import * as icons from '../ui/icons/icons.js';

export type AdminScreenId = AdminPart | 'overview';

type Declaration = {
  readonly name: MessageKey;
  /** The heading above it in the menu. */
  readonly group?: MessageKey;
  readonly Icon: ComponentType<{ readonly size?: number }>;
  readonly isForOwners?: boolean;
};

const [members, content, onCall, system] = [
  'details.members',
  'admin.menu.content',
  'app.onCall',
  'admin.menu.system',
] as const;

const screens = {
  overview: { name: 'admin.parts.overview', Icon: icons.HeartbeatIcon },
  accounts: { name: 'admin.parts.people', group: members, Icon: icons.PersonIcon },
  invitations: { name: 'admin.parts.invitations', group: members, Icon: icons.AddPersonIcon },
  teams: { name: 'admin.parts.teams', group: members, Icon: icons.PeopleIcon },
  access: { name: 'admin.parts.access', group: members, Icon: icons.LockIcon },
  groups: { name: 'admin.parts.groups', group: content, Icon: icons.HashIcon },
  bots: { name: 'admin.parts.bots', group: content, Icon: icons.BotIcon },
  reports: { name: 'admin.parts.reports', group: content, Icon: icons.WarningIcon },
  keep: { name: 'admin.parts.keep', group: content, Icon: icons.ClockIcon },
  import: { name: 'admin.parts.import', group: content, Icon: icons.DownloadIcon, isForOwners: true },
  paging: { name: 'admin.parts.paging', group: onCall, Icon: icons.PhoneIcon },
  drills: { name: 'admin.parts.drills', group: onCall, Icon: icons.BellIcon },
  mail: { name: 'admin.parts.mail', group: system, Icon: icons.InboxIcon },
  servers: { name: 'admin.parts.servers', group: system, Icon: icons.ClusterIcon },
  log: { name: 'admin.parts.log', group: system, Icon: icons.ListIcon },
} as const satisfies Record<AdminScreenId, Declaration>;

type Declared = (typeof screens)[AdminScreenId];

export type AdminScreen = Pick<Declaration, 'Icon'> & {
  readonly id: AdminScreenId;
  readonly route: Route;
  readonly name: Declared['name'];
  readonly group?: Extract<Declared, { group: string }>['group'];
};

/** The screens that this role can open, in the order of the menu. The palette finds the same ones. */
export function adminScreens(role: ServiceRole | undefined): readonly AdminScreen[] {
  if (!runsService(role)) return [];
  return (Object.keys(screens) as AdminScreenId[])
    .filter((id) => role === 'owner' || !('isForOwners' in screens[id]))
    .map((id) => ({
      ...screens[id],
      id,
      route: { page: 'admin', part: id === 'overview' ? undefined : id },
    }));
}
