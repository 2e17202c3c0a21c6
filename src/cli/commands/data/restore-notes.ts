import type { BackupHeader } from '../../../data/backup/backup-line.js';
import { mayEndLinks } from '../../../data/backup/revocable-rows.js';
import type { EndedId, KeptId, RevocableId } from '../../../data/backup/revocable-rows.js';
import { amount } from '../../files/data-file-task.js';

type Counts = Partial<Record<RevocableId, number>>;

/** A noun, and what to do. */
const ended: Readonly<Record<EndedId, readonly [string, string]>> = {
  workspace_invitations: ['workspace invitation', 'Create new links under Admin.'],
  channel_invitations: ['channel invitation', "Create new links in each channel's settings."],
  email_invitations: ['email invitation', 'Resend them under Admin.'],
  password_links: ['password link', 'Create new links with "holdfast admin reset NAME".'],
  scim_token: ['SCIM token', 'Provisioning is stopped until you give your identity provider a new one.'],
  calendar_feeds: [
    'on-call calendar link',
    'Ask everyone on call to subscribe again, or their calendars will stop updating.',
  ],
  maintenance_windows: ['maintenance window', 'Alerts page again. Start any window that you still need.'],
};

const kept: Readonly<Record<KeptId, string>> = {
  bot_tokens: 'bot token',
  hooks: 'outgoing webhook',
  heartbeat_urls: 'heartbeat URL',
  paused_monitors: 'paused monitor',
  break_glass: 'emergency access grant',
};

const botTokens = {
  bot_tokens: ['bot token', 'Bots and incoming webhooks cannot post alerts until they get new tokens.'],
} as const;

/** What a restore has ended, and what it has kept although it may have been revoked. Lists only what the backup has. */
export function restoreNotes(
  header: BackupHeader,
  counts: Counts,
  withoutSessions: boolean,
): { lines: string[]; json: object } {
  const present = <T>(texts: Readonly<Partial<Record<RevocableId, T>>>) =>
    (Object.entries(texts) as [RevocableId, T][]).flatMap(([id, text]) => {
      const count = counts[id];
      return count ? [{ id, count, text }] : [];
    });
  const gone = present<readonly [string, string]>({
    ...(mayEndLinks(header) && ended),
    ...(withoutSessions && botTokens),
  });
  const links = present(ended).map(({ text: [text], ...link }) => ({ ...link, text }));
  const left = [...links, ...present(kept)].filter(({ id }) => !gone.some((one) => one.id === id));
  const lines = gone.map(({ count, text: [noun, advice] }) => `  ${amount(count, noun)}. ${advice}`);
  if (lines.length > 0)
    lines.unshift('The restore ends these, because they may have been revoked since the backup:');
  if (left.length > 0)
    lines.push(
      `These are as they were in the backup, so repeat any later changes to them: ${left.map(({ count, text }) => amount(count, text)).join(', ')}.`,
    );
  const field = (name: string, items: readonly { id: string; count: number }[]) =>
    items.length > 0 && { [name]: Object.fromEntries(items.map(({ id, count }) => [id, count])) };
  return { lines, json: { ...field('ended', gone), ...field('kept', left) } };
}
