import { setImmediate as nextTurn } from 'node:timers/promises';
import { readMattermost } from './mattermost/mattermost-export.js';
import { MessageSpool } from './message-spool.js';
import { readSlack, slackRoots } from './slack/slack-export.js';
import { openFolder, openSingle, type Archive } from './source/archive.js';
import { Omissions, type Omission, type Omitted } from './source/omissions.js';
import { SourceError } from './source/source-error.js';
import type { SourceKind } from './source/source-kind.js';
import type { Source, SourceChannel, SourceMessage, SourcePerson, SourceSink } from './source/source.js';
import { openZip } from './source/zip-archive.js';
import { Tally } from './tally.js';

/** The archive is intact, but it is something else. */
export class NoExportError extends SourceError {}

/** A conversation of the export. Its position in the list is its number in the spool. */
export type FoundConversation = {
  readonly key: string;
  /** Undefined if the export has only its messages. */
  channel: SourceChannel | undefined;
  readonly tally: Tally;
  /** The earliest message. Milliseconds since 1970. */
  first: { readonly time: number; readonly author: string } | undefined;
};

/** An export that has been read to its end. */
export type ReadSource = {
  readonly source: Source;
  /** Also those of whom only messages and lists of members tell. */
  readonly people: readonly SourcePerson[];
  readonly conversations: readonly FoundConversation[];
  /** What reading alone shows to be left out, apart from what the tallies count. */
  readonly omissions: readonly Omission[];
  /** Some of `omissions`, under the keys of `not_imported` in the output of --json. */
  readonly others: ReadonlyMap<string, number>;
  readonly spool: MessageSpool;
  readonly archive: Archive;
  readonly close: () => void;
};

export type ReadOptions = {
  readonly signal: AbortSignal;
  /** From 0 to 1. */
  readonly onProgress: (part: number) => void;
  /** See `MessageSpool`. */
  readonly runLength?: number | undefined;
};

/** Reads and checks a whole export, before anything of it is imported. Throws SourceError or SpoolError. */
export async function readSource(
  path: string,
  kind: Exclude<SourceKind, 'table'>,
  options: ReadOptions,
): Promise<ReadSource> {
  const archive = await { zip: openZip, folder: openFolder, lines: openSingle }[kind](path);
  const sink = new Collector(archive, options);
  const close = () => {
    sink.spool.close();
    archive.close();
  };
  try {
    const source = await (kind === 'lines'
      ? readMattermost(archive, archive.names[0] ?? '', sink)
      : readArchive(archive, sink));
    for (const channel of source.channels) sink.conversation(channel.key).channel = channel;
    const { spool, others, conversations } = sink;
    sink.omitUnused();
    const omissions = sink.omissions.list();
    return {
      source,
      people: sink.everybody(source),
      conversations,
      omissions,
      others,
      spool,
      archive,
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}

async function readArchive(archive: Archive, sink: SourceSink): Promise<Source> {
  const roots = slackRoots(archive);
  const [root] = roots;
  if (roots.length > 1)
    throw new SourceError(
      `contains more than one export, in ${roots.map((one) => one || './').join(' and ')}. Import one folder at a time.`,
    );
  if (root !== undefined) return readSlack(archive, root, sink);
  const lines = archive.names.filter((name) =>
    /^(?!__MACOSX|data\/)(?:[^/]+\/)?[^/.][^/]*\.jsonl$/.test(name),
  );
  const file = lines.length === 1 ? lines[0] : lines.find((name) => /(?:^|\/)import\.jsonl$/.test(name));
  if (file !== undefined) return readMattermost(archive, file, sink);
  throw new NoExportError("does not contain Slack's channels.json or Mattermost's import.jsonl");
}

/** What operating systems and version control add to a folder. */
const litter = /(?:^|\/)(?:(?:__MACOSX|\.git)\/|(?:\.DS_Store|Thumbs\.db|desktop\.ini|\._[^/]*)$)/;

/** The released keys of `others`. */
const otherKeys: Partial<Record<Omitted, (name: string) => string>> = {
  workspace: (folder) => `the folder ${folder}, which needs an import of its own`,
  unreadable: (file) => {
    const what = /(\w+)\.json$/.exec(file)?.[1]?.replace('huddle_transcripts', 'transcripts of huddles');
    return what === 'index'
      ? 'unreadable index.json, with the aliases of emoji'
      : `the file ${file}, whose ${what ?? ''} could not be counted`;
  },
  unknown_lines: (type) => `lines of the unknown type "${type}"`,
  canvases: () => 'canvases',
  lists: () => 'lists',
  transcripts: () => 'transcripts of huddles',
  roles: () => 'roles',
  schemes: () => 'permission schemes',
  emoji_missing: () => 'custom emoji',
};

class Collector implements SourceSink {
  readonly spool: MessageSpool;
  readonly conversations: FoundConversation[] = [];
  readonly omissions = new Omissions();
  readonly others = new Map<string, number>();
  private readonly numbers = new Map<string, number>();
  /** Who has written or reacted. */
  private readonly seen = new Set<string>();
  private readonly unused: Set<string>;
  private paused = 0;

  constructor(
    private readonly archive: Archive,
    private readonly options: ReadOptions,
  ) {
    this.unused = new Set(archive.names.filter((name) => !litter.test(name)));
    this.spool = new MessageSpool(options.runLength);
  }

  message(channel: string, message: SourceMessage): void {
    const conversation = this.conversation(channel);
    const { author, reactions = [] } = message;
    const time = Math.floor(message.time / 1_000);
    conversation.tally.find(message);
    for (const { path = '' } of message.files ?? []) this.use(path);
    if (time < (conversation.first?.time ?? Infinity)) conversation.first = { time, author };
    this.seen.add(author);
    for (const { people } of reactions) for (const key of people) this.seen.add(key);
    this.spool.add(this.numbers.get(channel) ?? 0, message);
  }

  skip(...[channel, message, why, which]: Parameters<SourceSink['skip']>): void {
    const { tally } = this.conversation(channel);
    tally.find(message);
    for (const { path = '' } of message.files ?? []) this.use(path);
    tally.leaveMessage(message, why, which);
  }

  use(path: string): void {
    this.unused.delete(path);
  }

  /** Whatever a reader has not understood ends up here, so that no file of an export is passed over silently. */
  omitUnused(): void {
    for (const name of this.archive.passedOver) this.omit('passed_over', name);
    for (const name of this.unused) this.omit('unused_files', name);
  }

  omit(why: Omitted, name?: string): void {
    this.omissions.add(why, name);
    const what = otherKeys[why]?.(name ?? '');
    if (what !== undefined) this.others.set(what, (this.others.get(what) ?? 0) + 1);
  }

  async pause(part: number): Promise<void> {
    if (performance.now() - this.paused < 50) return;
    await nextTurn();
    this.paused = performance.now();
    this.options.signal.throwIfAborted();
    this.options.onProgress(part);
  }

  conversation(key: string): FoundConversation {
    const known = this.conversations[this.numbers.get(key) ?? -1];
    if (known) return known;
    const conversation = { key, channel: undefined, tally: new Tally(), first: undefined };
    this.numbers.set(key, this.conversations.push(conversation) - 1);
    return conversation;
  }

  /** Of a person who is listed twice, the last entry counts. */
  everybody(source: Source): readonly SourcePerson[] {
    const people = new Map(source.people.map((person) => [person.key, person]));
    for (const key of [...this.seen, ...source.channels.flatMap(({ members }) => members)])
      if (!people.has(key)) people.set(key, source.stranger(key));
    return [...people.values()];
  }
}
