import type { ComponentType } from 'react';
import type { ServiceRole } from '../../../src/client/types.js';
import { adminScreens } from '../admin/admin-screens.js';
import { onCallParts, type Route } from '../navigation/route.js';
import { settingsSections } from '../settings/settings-sections.js';
import { ClusterIcon, OnCallIcon, PhoneIcon, SettingsIcon } from '../ui/icons/icons.js';
import type { MessageKey } from '../i18n/translate.js';
import type { KeywordsKey } from './keywords.js';

export type Screen = {
  readonly name: MessageKey;
  /** The page that it belongs to. */
  readonly area?: MessageKey;
  readonly keywords: KeywordsKey;
  readonly Icon: ComponentType<{ readonly size?: number }>;
  readonly route: Route;
};

const pagingSetup: Screen = {
  name: 'pagingSetup.title',
  keywords: 'keywords.setup.paging',
  Icon: PhoneIcon,
  route: { page: 'setup', part: 'paging' },
};

const cluster: Screen = {
  name: 'menus.cluster',
  keywords: 'keywords.cluster',
  Icon: ClusterIcon,
  route: { page: 'cluster' },
};

/** The screens that this role can open. Among equal matches, the earlier one ranks higher. */
export function screensFor(role: ServiceRole | undefined): readonly Screen[] {
  // Guests can't read schedules or manage bots, but they are paged.
  const onCall = [undefined, ...onCallParts].filter(
    (part) => role !== 'guest' || part === undefined || ['alerts', 'incidents', 'monitors'].includes(part),
  );
  return [
    ...(role === 'owner' ? [pagingSetup] : []),
    ...onCall.map((part): Screen => ({
      name: `onCall.parts.${part ?? 'overview'}`,
      area: 'app.onCall',
      keywords: `keywords.onCall.${part ?? 'overview'}`,
      Icon: OnCallIcon,
      route: { page: 'on-call', part },
    })),
    ...settingsSections.map(({ part, name }): Screen => ({
      name,
      area: 'menus.settings',
      keywords: `keywords.settings.${part}`,
      Icon: SettingsIcon,
      route: { page: 'settings', part },
    })),
    ...adminScreens(role).map(({ id, name, Icon, route }): Screen => ({
      name,
      area: 'common.administration',
      keywords: `keywords.admin.${id}`,
      Icon,
      route,
    })),
    cluster,
  ];
}
