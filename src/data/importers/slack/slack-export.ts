import type { Archive } from '../source/archive.js';
import {
  at,
  fieldsOf,
  flagIn,
  isFields,
  keyIn,
  keysIn,
  numberIn,
  objectIn,
  objectsIn,
  parseList,
  textIn,
  word,
  type Fields,
} from '../source/json-values.js';
import type { Omitted } from '../source/omissions.js';
import { SourceError } from '../source/source-error.js';
import type { Source, SourceChannel, SourceSink } from '../source/source.js';
import { normalized } from '../../../platform/text/normalized.js';
import { Authors } from './slack-authors.js';
import { readSlackEmoji } from './slack-emoji.js';
import { channelsByFolder, isFileComments } from './slack-folders.js';
import { withoutRaw } from './raw-elements.js';
import {
  isUnsupported,
  omittedParts,
  readSlackMessage,
  timeIn,
  unknownInMessage,
  type SlackSurroundings,
} from './slack-message.js';
import { whyNoMessage } from './slack-notices.js';
import { fromTypedText } from './typed-text.js';

const lists = [
  ['channels.json', 'public'],
  ['groups.json', 'private'],
  ['mpims.json', 'chat'],
  ['dms.json', 'chat'],
] as const;
const peopleFiles = ['users.json', 'org_users.json'];
const otherFiles = [
  ['canvases.json', 'canvases'],
  ['lists.json', 'lists'],
  ['huddle_transcripts.json', 'transcripts'],
] as const;
/** Where tools such as slackdump put a file: `__uploads/ID/NAME` or `[CHANNEL/]attachments/ID-NAME`. */
const uploadPath = /^__uploads\/([^/]+)|^(?:[^/]+\/)?attachments\/(F[A-Z\d]+)-/;
const dayFile = /^(?!__MACOSX|__uploads|[^/]+\/attachments\/).+\/\d{4}-\d\d-\d\d[^/]*\.json$/;

type Listed = {
  readonly channel: SourceChannel;
  readonly folder: string;
  readonly pins: ReadonlySet<number>;
  /** The times of pinned messages and the ids of pinned files that have not been read yet. */
  readonly unseenPins: Set<number | string>;
};

/** The folders of an archive that have an export of Slack, such as '' or 'export/'. Without those inside another. */
export function slackRoots({ names }: Archive): readonly string[] {
  const all = foldersWithLists(names, '');
  return all.filter((one) => !all.some((outer) => outer !== one && one.startsWith(outer)));
}

/** Looks at `root`, and up to two levels below it. */
function foldersWithLists(names: readonly string[], root: string): readonly string[] {
  const list = /^(?!__MACOSX|__uploads)(?:[^/]+\/){0,2}(?:channels|groups|mpims|dms)\.json$/;
  const found = names.filter((name) => name.startsWith(root) && list.test(name.slice(root.length)));
  return [...new Set(found.map((name) => name.replace(/[^/]+$/, '')))];
}

/** Reads Slack's export of a workspace. Throws SourceError. */
export async function readSlack(archive: Archive, root: string, sink: SourceSink): Promise<Source> {
  const entriesOf = <T>(file: string, read: (entry: Fields) => T): T[] => {
    if (archive.size(root + file) === undefined) return [];
    sink.use(root + file);
    const list = at(root + file, () => parseList(archive.read(root + file)));
    return list.map((one, i) => at(`${root}${file}, entry ${i + 1}`, () => read(fieldsOf(one))));
  };
  if (peopleFiles.every((file) => archive.size(root + file) === undefined))
    throw new SourceError(`${root}users.json, which lists the people in the export, is missing`);
  const authors = new Authors(sink);
  const own = entriesOf('users.json', (user) => authors.list(user, false));
  // Beside the people of a workspace, the list of the organization adds those of other workspaces.
  const ownKeys = new Set(own.map(({ key }) => key));
  const further = entriesOf('org_users.json', (user) => authors.list(user, own.length > 0));
  const people = [...own, ...further.filter(({ key }) => !ownKeys.has(key))];
  const workspaces = foldersWithLists(archive.names, root).filter((folder) => folder !== root);
  for (const folder of workspaces) sink.omit('workspace', folder);
  const isInWorkspace = (name: string) => workspaces.some((folder) => name.startsWith(folder));
  for (const name of archive.names.filter(isInWorkspace)) sink.use(name);
  const names = archive.names.filter((name) => name.startsWith(root) && !isInWorkspace(name));
  // The channels at the top of an Enterprise Grid's export may be public to only some of its workspaces.
  const isShared = workspaces.length > 0;
  const listed = lists.flatMap(([file, kind]) =>
    entriesOf(file, (entry) => readChannel(entry, isShared && kind === 'public' ? 'private' : kind)),
  );
  for (const [file, what] of otherFiles) countEntries(archive, root + file, what, sink);
  await readDays(archive, root, names, listed, authors, sink);
  return {
    program: 'Slack',
    emoji: readSlackEmoji(archive, root, sink),
    notes: isShared
      ? [
          'Public channels are imported as private, because the export does not say which Slack workspaces could read them.',
        ]
      : [],
    people,
    channels: listed.map(({ channel }) => channel),
    isFileComments,
    stranger: (key) => authors.stranger(key),
    convert: fromTypedText,
  };
}

/** Nothing of such a file is imported, so nothing in it stops an import. Slack writes `[""]` for no lists. */
function countEntries(archive: Archive, file: string, what: Omitted, sink: SourceSink): void {
  sink.use(file);
  try {
    if (!archive.size(file)) return;
    for (const entry of at(file, () => parseList(archive.read(file))))
      if (entry) sink.omit(what, isFields(entry) ? word(entry.title) || word(entry.name) : undefined);
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    sink.omit('unreadable', file);
  }
}

async function readDays(
  archive: Archive,
  root: string,
  names: readonly string[],
  listed: readonly Listed[],
  authors: Authors,
  sink: SourceSink,
) {
  const paths = names.map((name) => name.slice(root.length));
  const contents = new Map(
    paths.flatMap((path) => {
      const match = uploadPath.exec(path);
      return match ? [[match[1] ?? match[2], root + path] as const] : [];
    }),
  );
  const channels = channelsByFolder(listed);
  const days = paths.filter((path) => dayFile.test(path)).sort();
  const folders = new Map<string, Listed | undefined>();
  for (const [done, path] of days.entries()) {
    const folder = path.slice(0, path.lastIndexOf('/'));
    const found = channels.get(folder);
    folders.set(folder, found);
    const around: SlackSurroundings = {
      authorOf: (message) => authors.of(message),
      uploadOf: (id) => contents.get(id),
      pins: found?.pins ?? new Set(),
    };
    const key = found?.channel.key ?? folder;
    sink.use(root + path);
    for (const [i, entry] of at(root + path, () => parseList(archive.read(root + path))).entries()) {
      try {
        const fields = withoutRaw(fieldsOf(entry));
        const message = readSlackMessage(fields, around);
        const why = whyNoMessage(fields) ?? (isUnsupported(fields, message) ? 'unsupported' : undefined);
        found?.unseenPins.delete(message.time);
        if (message.pinned) for (const file of message.files ?? []) found?.unseenPins.delete(file.key);
        if (why) sink.skip(key, message, why, { name: word(fields.subtype) });
        else sink.message(key, message);
        for (const part of why ? [] : omittedParts(fields)) sink.omit(part, found?.folder ?? folder);
        for (const type of why ? [] : unknownInMessage(fields)) sink.omit('unknown_parts', type);
      } catch (error) {
        if (!(error instanceof SourceError)) throw error;
        sink.skip(key, {}, 'damaged', { place: `${root}${path}, message ${i + 1}: ${error.message}` });
      }
    }
    await sink.pause((done + 1) / days.length);
  }
  // Slack writes no folder for a channel without messages, so that alone is no fault.
  const hasStray = [...folders].some(([folder, found]) => !found && !isFileComments(folder));
  const matched = new Set(folders.values());
  for (const one of listed) {
    if (hasStray && !matched.has(one)) sink.omit('folder_missing', one.folder);
    for (let left = one.unseenPins.size; left > 0; left -= 1) sink.omit('pins', one.folder);
  }
}

function readChannel(entry: Fields, kind: SourceChannel['kind']): Listed {
  const key = keyIn(entry, 'id');
  const name = normalized(kind === 'chat' ? textIn(entry, 'name') : keyIn(entry, 'name'));
  const about = ['topic', 'purpose'].map((field) => textIn(objectIn(entry, field), 'value'));
  const creator = textIn(entry, 'creator');
  const channel: SourceChannel = {
    key,
    name,
    creator,
    title: name,
    moderators: [],
    // Other programs that write this format put all channels into one list.
    kind: kind === 'public' && flagIn(entry, 'is_private') ? 'private' : kind,
    // Slack describes a chat by the names of its people.
    topic: kind === 'chat' ? '' : [...new Set(about)].filter(Boolean).join(' · '),
    createTime: Math.floor(numberIn(entry, 'created') * 1_000),
    archived: flagIn(entry, 'is_archived'),
    members: keysIn(entry, 'members'),
  };
  const pins = objectsIn(entry, 'pins').map((pin) =>
    /^\d+\.\d+$/.test(word(pin.id)) ? timeIn(pin, 'id') : word(pin.id),
  );
  const times = pins.filter((pin) => typeof pin === 'number');
  return { channel, folder: name || key, pins: new Set(times), unseenPins: new Set(pins) };
}
