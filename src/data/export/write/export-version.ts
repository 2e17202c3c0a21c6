import { isTeamReservation } from '../../../chat/people/team-reservation.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { preferencesOf } from '../../../chat/tables/preference-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { emojiUse } from '../../../features/files/tables.js';
import { adminTables } from '../../../features/admin/tables.js';
import { isExtendedId } from '../../../features/scheduled-messages/scheduled-id.js';
import { importTables } from '../../../features/imports/tables.js';
import { mailTables } from '../../../features/notifications/email/mail-tables.js';
import { quietTables } from '../../../features/notifications/quiet-hours/quiet-tables.js';
import { breakGlassTables } from '../../../features/single-sign-on/break-glass/break-glass-tables.js';
import { signInTables } from '../../../features/single-sign-on/tables.js';
import { isBot } from '../../../model/bots.js';
import { nameInShortcode } from '../../../model/custom-emoji.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { botNeedsVersion6, botNeedsVersion7, readBots } from '../format/bot-field.js';
import { exportDrills, hasEmailDrill } from '../format/drill-line.js';
import type { FormatVersion } from '../format/export-line.js';
import { factorsOf } from '../format/factors-field.js';
import { readServiceLine } from '../format/service-line.js';
import { UserRowVersion, versionOutsideUsers } from './part-version.js';

// An export uses the oldest version of the format that can represent the data, so that older programs can
// read it. If you add something to the format, extend `versionOfEntry`, which returns the version that a
// stored entry needs, and `versionOf` in export-line.ts, which does the same for a line.

/** The version that the store's data needs. */
export async function versionFor(reader: MomentReader): Promise<FormatVersion> {
  if (await hasVersion7Bot(reader)) return 7;
  if (await hasEmailDrill(reader)) return 7;
  if ((await reader.page(breakGlassTables.grant.range(), 1)).entries.length > 0) return 6;
  if ((await reader.page(breakGlassTables.refusal.range(), 1)).entries.length > 0) return 6;
  if ((await reader.page(tables.suspension.range(), 1)).entries.length > 0) return 6;
  if ((await reader.page(tables.team.range(), 1)).entries.length > 0) return 6;
  if (!(await exportDrills(reader).next()).done || (await hasVersion6Bot(reader))) return 6;
  if (await hasVersion6File(reader)) return 6;
  if ((await reader.read([{ key: adminTables.setup.key() }])).results[0]?.[0]) return 6;
  const hasMail = (await reader.page(mailTables.box.range(), 1)).entries.length > 0;
  const hasLinks = (await reader.page(signInTables.link.range(), 1)).entries.length > 0;
  let version: FormatVersion = hasMail || hasLinks || (await readServiceLine(reader)) ? 3 : 1;
  if ((await reader.page(importTables.person.range(), 1)).entries.length > 0) version = 4;
  const seen = new Set<string>();
  const ofParts = new UserRowVersion();
  version = later(version, await versionOutsideUsers(reader));
  for (const range of [tables.account.range(), partitions.user.all()]) {
    for await (const { entries } of reader.pages(range)) {
      for (const entry of entries) version = later(version, versionOfEntry(entry));
      for (const entry of entries) ofParts.add(entry);
      if (version < 6) version = later(version, await versionOfChanges(reader, entries, seen));
      // No entry of these ranges needs more.
      if (version === 6) return version;
      version = later(version, await versionOfGroups(reader, entries));
    }
  }
  ofParts.endAccount();
  return later(version, ofParts.version);
}

function versionOfEntry({ key, value }: Entry): FormatVersion {
  const [partition, , kind, id] = decodeKey(key);
  if (partition === 'a') {
    const { displayName, status, state, silenced, role, passwordHash, ...rest } =
      tables.account.decode(value);
    if (isTeamReservation({ ...rest, state })) return 6;
    if (isBot(rest.username)) return 4;
    const isPlain = state === 'deleting' || (state === 'active' && passwordHash !== '');
    const isDecided = silenced || role !== 'member' || !isPlain;
    const hides = rest.hidesPresence || rest.hidesTyping || rest.hidesReading;
    return isDecided || displayName !== '' || status !== '' || rest.picture !== '' || hides ? 3 : 1;
  }
  // These rows remain after the last block has ended, because hidden messages stay hidden.
  if (kind === 'bn' || kind === 'dn' || kind === 'kn') return 3;
  if (kind === 'q') return quietTables.quiet.decode(value).urgent ? 6 : 3;
  if (kind === 'pf') return preferencesOf({ value }).layout ? 6 : 1;
  if (kind === 'y') return factorsOf({ key, value, revision: 0 }) ? 3 : 1;
  if (kind === 'tp' || kind === 'tm') return 4;
  if (kind === 'jn' || kind === 'kw') return 6;
  if (kind === 'lf') return 6;
  if (kind === 'o') return isExtendedId(String(id)) ? 6 : 5;
  if (kind === 'g') {
    const { marked, answersRead, section, unreadFrom } = tables.groupEntry.decode(value);
    if (unreadFrom) return 6;
    if (section !== 'main') return 5;
    return answersRead > 0 ? 4 : marked === 'unread' ? 3 : 1;
  }
  if (kind !== 'c') return 1;
  const { marked, notifications, section, unreadFrom } = tables.entry.decode(value);
  if (unreadFrom) return 6;
  if (section !== 'main') return 5;
  return marked === 'unread' ? 3 : notifications !== '' ? 2 : 1;
}

/**
 * The version for the messages in these users' conversations: 3 for edits, reactions or replies, 6 for typed content.
 * `seen`: the conversations that were examined; these are added.
 */
async function versionOfChanges(
  reader: MomentReader,
  entries: readonly Entry[],
  seen: Set<string>,
): Promise<FormatVersion> {
  const ids: string[] = [];
  for (const { key } of entries) {
    const [partition, , kind, id = ''] = decodeKey(key).map(String);
    if (partition !== 'u' || (kind !== 'c' && kind !== 'g') || seen.has(id)) continue;
    seen.add(id);
    ids.push(id);
  }
  if (ids.length === 0) return 1;
  // A deleted message under a legal hold has recipients, but no annotation.
  const urgent = await reader.read(ids.map((id) => ({ ...tables.urgentRecipients.range(id), limit: 1 })));
  if (urgent.results.flat().length > 0) return 6;
  const { results } = await reader.read(ids.map((id) => ({ ...tables.annotation.range(id), limit: 1 })));
  const changed = ids.filter((_, i) => results[i]?.[0]);
  for (const id of changed)
    for await (const { value } of reader.entries(tables.annotation.range(id))) {
      const { optionIds, emojis } = tables.annotation.decode(value);
      if (optionIds || emojis.some((emoji) => nameInShortcode(emoji) !== undefined)) return 6;
    }
  return changed.length > 0 ? 3 : 1;
}

async function hasVersion7Bot(reader: MomentReader): Promise<boolean> {
  const botOf = await readBots(reader);
  for await (const { value } of reader.entries(tables.bot.range()))
    if (botNeedsVersion7(await botOf(tables.bot.decode(value).accountId))) return true;
  return false;
}

async function hasVersion6Bot(reader: MomentReader): Promise<boolean> {
  const botOf = await readBots(reader);
  for await (const { value } of reader.entries(tables.bot.range())) {
    const { accountId } = tables.bot.decode(value);
    if (botNeedsVersion6(await botOf(accountId))) return true;
    // Older programs would show its direct conversations to all its tokens.
    if ((await reader.page(tables.entry.range(accountId), 1)).entries.length > 0) return true;
  }
  return false;
}

async function hasVersion6File(reader: MomentReader): Promise<boolean> {
  for await (const { key, value } of reader.entries(partitions.file.all())) {
    const [, , kind, use] = decodeKey(key);
    const file = kind === 'i' ? tables.file.decode(value) : undefined;
    if (use === emojiUse || (file?.kind ?? file?.reach) !== undefined) return true;
  }
  return false;
}

/** Deleted groups count as well, because their ids must not be used again. */
async function versionOfGroups(reader: MomentReader, entries: readonly Entry[]): Promise<FormatVersion> {
  const groups = new Set(entries.flatMap(groupOf));
  if (groups.size === 0) return 1;
  const { results } = await reader.read([...groups].map((id) => ({ key: tables.groupHead.key(id) })));
  const heads = results.flatMap(([head]) => (head ? [tables.groupHead.decode(head.value)] : []));
  const settings = await reader.read([...groups].map((id) => ({ key: tables.group.key(id) })));
  const found = settings.results.flat().map(({ value }) => tables.group.decode(value));
  if (found.some(({ preview, readOnly }) => preview || readOnly)) return 6;
  if (heads.some(({ hasTeams }) => hasTeams)) return 6;
  const policies = await reader.read([...groups].map((id) => ({ key: tables.escalationPolicy.key(id) })));
  if (policies.results.flat().length > 0) return 6;
  if (heads.some(({ threadTurn }) => threadTurn > 0)) return 4;
  if (found.some(({ topics }) => topics)) return 4;
  if (heads.some(({ reports }) => reports > 0)) return 3;
  const isNew = settings.results.some(([entry]) => {
    const group = entry && tables.group.decode(entry.value);
    return group && (group.readersFrom > 0 || group.retentionDays > 0 || group.picture !== '');
  });
  if (isNew) return 3;
  return heads.length > 0 ? 2 : 1;
}

/** The group to which a user's entry belongs, if any. */
function groupOf({ key }: Entry): readonly string[] {
  const [, , kind, id] = decodeKey(key);
  return kind === 'g' ? [String(id)] : [];
}

function later(one: FormatVersion, other: FormatVersion): FormatVersion {
  return one > other ? one : other;
}
