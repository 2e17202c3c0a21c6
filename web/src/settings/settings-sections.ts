import type { MessageKey } from '../i18n/translate.js';
import type { SettingsPart } from '../navigation/route.js';

/** `isMinor`: it has no link at the top of the page, and counts as a part of the section before it. */
const sections = {
  profile: { name: 'settings.profile' },
  appearance: { name: 'settings.appearance' },
  notifications: { name: 'common.notifications' },
  keywords: { name: 'activity.keywords', isMinor: true },
  quiet: { name: 'quiet.title' },
  email: { name: 'settings.mail', isMinor: true },
  contact: { name: 'contact.title' },
  privacy: { name: 'settings.privacy' },
  blocked: { name: 'settings.blocked', isMinor: true },
  security: { name: 'security.title' },
  devices: { name: 'settings.devices' },
  encryption: { name: 'keys.title' },
  'sign-in': { name: 'outside.ways', isMinor: true },
  password: { name: 'common.password' },
  data: { name: 'settings.data' },
  offline: { name: 'settings.offline', isMinor: true },
  delete: { name: 'settings.deleteAccount', isMinor: true },
} as const satisfies Record<SettingsPart, { readonly name: MessageKey; readonly isMinor?: true }>;

/** In the order of the page. The palette finds the same ones. */
export const settingsSections = (Object.keys(sections) as SettingsPart[]).map((part) => ({
  part,
  name: sections[part].name,
  hasLink: !('isMinor' in sections[part]),
}));
