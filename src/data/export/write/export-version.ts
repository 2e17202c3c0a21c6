import { maxEdits } from '../../../chat/commits/messages/log-commit-builder.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { emojiUse } from '../../../chat/tables/file-tables.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { isExtendedPolicy } from '../../../chat/tables/policy-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import { nameInShortcode } from '../../../model/custom-emoji.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import type { FormatVersion } from '../../../export-format/export-line.js';
import { latest, versionOfCoreLine } from '../../../export-format/export-line.js';
import { entryLine, groupEntryLine } from './entry-lines.js';
import { describeAccount } from './export-accounts.js';
import { groupLine } from './export-group.js';
import { UserRowVersion, versionOutsideUsers } from './part-version.js';

// An export uses the oldest version of the format that can represent the data, so that older programs can read it. For
// declared parts, that follows from the declarations. If you extend a line of the core, extend both this file, which
// looks at stored rows, and `versionOfCoreLine`.

/** The newest version that has extended a line of the core. */
const lastCoreVersion = 8;

/** The version that the store's data needs. */
export async function versionFor(reader: MomentReader): Promise<FormatVersion> {
  let version = await versionOutsideUsers(reader);
  /** `most`: the highest version that `find` can return. */
  const raise = async (find: () => Promise<FormatVersion>, most = 6): Promise<void> => {
    if (version < most) version = latest(version, await find());
  };
  version = latest(version, await versionOfAccounts(reader));
  await raise(async () => versionOfFiles(reader));
  const ofParts = new UserRowVersion();
  const seen = new Set<string>();
  for await (const { entries } of reader.pages(partitions.user.all())) {
    for (const entry of entries) ofParts.add(entry);
    version = latest(version, ofParts.version, ...entries.map(versionOfEntry));
    const groupIds = idsIn(entries, tables.groupEntry).filter((id) => !seen.has(id));
    const directIds = idsIn(entries, tables.entry).filter((id) => !seen.has(id));
    const ids = [...directIds, ...groupIds];
    for (const id of ids) seen.add(id);
    await raise(async () => versionOfDirects(reader, directIds), 7);
    await raise(async () => versionOfChanges(reader, ids));
    await raise(async () => versionOfGroups(reader, groupIds), 8);
    await raise(async () => versionOfEarlierTexts(reader, ids), 7);
    // Typed content has raised the version to 6 by now.
    if (version === 6) version = await versionOfContent(reader, ids);
    if (version >= latest(lastCoreVersion, ofParts.most)) return version;
  }
  ofParts.endAccount();
  return latest(version, ofParts.version);
}

/** The conversations to which the entries of this table belong, each once. */
function idsIn(entries: readonly Entry[], table: typeof tables.entry | typeof tables.groupEntry): string[] {
  return [...new Set(entries.filter(({ key }) => table.has(key)).map(({ key }) => table.partsOf(key)[1]))];
}

async function versionOfFiles(reader: MomentReader): Promise<FormatVersion> {
  for await (const { key, value } of reader.entries(partitions.file.all())) {
    const file = tables.file.has(key) ? tables.file.decode(value) : undefined;
    if ((file?.kind ?? file?.reach) !== undefined) return 6;
    if (tables.fileUse.has(key) && tables.fileUse.partsOf(key)[1] === emojiUse) return 6;
  }
  return 1;
}

async function versionOfAccounts(reader: MomentReader): Promise<FormatVersion> {
  let version: FormatVersion = 1;
  for await (const { record } of reader.rows(tables.account.range())) {
    const isActiveWithoutPassword = record.state === 'active' && record.passwordHash === '';
    version = latest(
      version,
      isActiveWithoutPassword ? 3 : 1,
      versionOfCoreLine(describeAccount(record, false)),
    );
  }
  return version;
}

/** `entry`: of a user's partition. */
function versionOfEntry(entry: Entry): FormatVersion {
  const { key } = entry;
  if (tables.position.has(key) || tables.mergedPositions.has(key)) return 4;
  if (tables.entry.has(key)) return versionOfCoreLine(entryLine(tables.entry.row(entry)));
  if (!tables.groupEntry.has(key)) return 1;
  const version = versionOfCoreLine(groupEntryLine(tables.groupEntry.row(entry)));
  // A plain entry can outlast its group, so the group decides on version 2.
  return version > 2 ? version : 1;
}

/** The version for the messages in these conversations: 3 for edits, reactions or replies, 6 for typed content. */
async function versionOfChanges(reader: MomentReader, ids: readonly string[]): Promise<FormatVersion> {
  // A deleted message under a legal hold has recipients, but no annotation.
  const urgent = await read(
    reader,
    ids.map((id) => tables.urgentRecipients.range(id).first(1)),
  );
  if (urgent.flat().length > 0) return 6;
  const changed = (
    await read(
      reader,
      ids.map((id) => tables.annotation.range(id).first(1)),
    )
  ).flat();
  for (const { parts } of changed)
    for await (const { record } of reader.rows(tables.annotation.range(parts[0])))
      if (record.optionIds || record.emojis.some((emoji) => nameInShortcode(emoji) !== undefined)) return 6;
  return changed.length > 0 ? 3 : 1;
}

/** 7 if a legal hold has kept more than `maxEdits` earlier texts of a message. */
async function versionOfEarlierTexts(reader: MomentReader, ids: readonly string[]): Promise<FormatVersion> {
  const edited = await read(
    reader,
    ids.map((id) => tables.version.range(id).first(1)),
  );
  for (const first of edited.flat())
    for await (const { parts } of reader.rows(tables.version.range(first.parts[0])))
      if (parts[2] > maxEdits) return 7;
  return 1;
}

/** 7 if a call has participants, a button has a confirmation, or an urgent message has kept its first acknowledgement. Otherwise 6. */
async function versionOfContent(reader: MomentReader, ids: readonly string[]): Promise<FormatVersion> {
  for (const id of ids)
    for await (const { parts, record } of reader.rows(tables.annotation.range(id))) {
      // Only a message with content other than a poll has an empty list.
      if (record.optionIds?.length !== 0) continue;
      const content = (await readRow(reader, tables.message.at(...parts)))?.record.content;
      if (content?.type === 'call' && content.people) return 7;
      if (content?.type === 'buttons' && content.buttons.some(({ confirm }) => confirm)) return 7;
      if (content?.type === 'urgent' && content.acknowledgeTime !== undefined) return 7;
    }
  return 6;
}

async function versionOfDirects(reader: MomentReader, ids: readonly string[]): Promise<FormatVersion> {
  const heads = await read(
    reader,
    ids.map((id) => tables.head.at(id)),
  );
  return heads.some((head) => head && head.record.threadTurn > 0) ? 7 : 1;
}

/** Deleted groups count as well, because their ids must not be used again. */
async function versionOfGroups(reader: MomentReader, ids: readonly string[]): Promise<FormatVersion> {
  const queriesOf = (id: string) =>
    [tables.groupHead.at(id), tables.group.at(id), tables.escalationPolicy.at(id)] as const;
  const versions = (await read(reader, ids.map(queriesOf))).map(([head, group, policy]) => {
    if (policy && isExtendedPolicy(policy.record)) return 8;
    if (policy?.record.pageAgainSeconds !== undefined || (group && isEncrypted(group.parts[0]))) return 7;
    if (policy || head?.record.hasTeams) return 6;
    const { threadTurn = 0, reports = 0 } = head?.record ?? {};
    const ofSettings = group ? versionOfCoreLine(groupLine(group, 0)) : 1;
    return latest(ofSettings, head ? 2 : 1, reports > 0 ? 3 : 1, threadTurn > 0 ? 4 : 1);
  });
  return latest(...versions);
}
