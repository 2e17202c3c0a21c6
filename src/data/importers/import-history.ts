import { setImmediate as nextTurn } from 'node:timers/promises';
import { shortcodeOf } from '../../model/custom-emoji.js';
import type { ImportTarget } from '../../model/imports.js';
import { maxMembers } from '../../model/limits.js';
import { loadEmojiNames } from '../../model/slack/emoji-names.js';
import { planChannels, type ChannelChoices, type TakenName } from './channel-plan.js';
import { ConversationImport, type ImportDependencies, type Outcome } from './conversation-import.js';
import { planConversation, type Accounts, type ConversationPlan } from './conversation-plan.js';
import { importEmoji } from './emoji-import.js';
import { FileTransfer, type FileOptions } from './file-transfer.js';
import {
  PlanError,
  createPeople,
  isUndecided,
  planPeople,
  type PlannedPerson,
  type Sayings,
} from './people-plan.js';
import type { ReadSource } from './read-source.js';
import { findRenames } from './renamed-people.js';
import { noteShortened } from './shortened-texts.js';
import { Omissions, type Omission } from './source/omissions.js';
import { formerKeysOf, storedChatKeys } from './stored-history.js';
import type { Tally } from './tally.js';

export type HistoryImportOptions = Sayings &
  Pick<FileOptions, 'pauses' | 'fetch' | 'skipsUnreachable'> &
  ChannelChoices & {
    /** Tells exports of different servers of the same program apart. Default: the program's name. */
    readonly source?: string | undefined;
    /** Public channels become groups that people have to be added to. */
    readonly closed: boolean;
    /** See `FileOptions`. */
    readonly download?: string | undefined;
    readonly dryRun: boolean;
    readonly signal: AbortSignal;
    /** `part`: from 0 to 1. */
    readonly onProgress: (step: 'people' | 'messages', part: number) => void;
    /** Called before anything is changed, if `same` and `separate` leave open who some people are. May throw. */
    readonly onUndecided?: (people: readonly PlannedPerson[]) => void;
  };

export type ConversationReport = Pick<ConversationPlan, 'key' | 'label' | 'open' | 'archived'> & {
  readonly kind: 'group' | 'direct';
  readonly result: Outcome['result'];
  readonly why: Outcome['why'];
  /** The name of the channel, if the group has another handle. */
  readonly renamedFrom: string | undefined;
  /** The history is in a channel that wasn't created for it. */
  readonly merged: boolean;
  /** The existing channel with the same name, if the owner can still choose what to do about it. */
  readonly taken: TakenName | undefined;
  /** The title of the group that has the history of this direct conversation. */
  readonly beside: string | undefined;
  readonly tally: Tally;
};

export type ImportReport = {
  readonly program: string;
  readonly dryRun: boolean;
  readonly people: readonly PlannedPerson[];
  readonly conversations: readonly ConversationReport[];
  readonly notes: readonly string[];
  /** Everything that is left out and that no conversation's tally counts. */
  readonly omissions: readonly Omission[];
  /** See `ReadSource`. */
  readonly others: ReadonlyMap<string, number>;
};

/** Conversations whose last messages and members are still on their way. */
const finishing = 8;
/** Messages after which the calls on their way get a turn. */
const stride = 64;

/**
 * Imports an export: the people, and then conversation by conversation. Nothing is remembered between runs but what is
 * on the server, so a run that was cut off and a newer export are the same case. Throws PlanError, DownloadError,
 * SourceError, and the errors of the target.
 */
export async function importHistory(
  read: ReadSource,
  target: ImportTarget,
  options: HistoryImportOptions,
): Promise<ImportReport> {
  const { source, archive, others } = read;
  const { dryRun, signal, download, closed } = options;
  const sourceName = options.source ?? source.program.toLowerCase();
  if (!source.rekey && options.renamed?.length)
    throw new PlanError(`--renamed is not needed, because ${source.program} exports identify people by ID`);
  const crowded = source.channels.find(({ members }) => new Set(members).size > maxMembers);
  if (crowded)
    throw new PlanError(
      `${crowded.name} has more than ${maxMembers.toLocaleString('en')} members, the limit for a channel. Remove some of them from the export.`,
    );
  const byName = await planPeople(target, sourceName, read.people, options);
  const planned = source.rekey
    ? await findRenames(target, sourceName, read, byName.planned, options)
    : byName.planned;
  const maxBytes = byName.maxFileBytes;
  if (planned.some(isUndecided)) options.onUndecided?.(planned.filter(isUndecided));
  if (!dryRun && planned.some(isUndecided))
    throw new PlanError(
      'some usernames already exist here. Use --same or --separate to say whether they are the same people.',
    );
  const channels = await planChannels(target, sourceName, read.conversations, options);
  const people = dryRun
    ? planned
    : await createPeople(target, sourceName, planned, (part) => options.onProgress('people', part));
  const accounts = accountsOf(people);
  const formerKeys = formerKeysOf(people);
  const storedKeys = await storedChatKeys(target, sourceName, source, formerKeys);
  const files = new FileTransfer({ ...options, target, sourceName, archive, maxBytes, download });
  const omissions = new Omissions(read.omissions);
  const [owner] = accounts.values();
  const customEmoji = await importEmoji(source.emoji ?? [], {
    target,
    sourceName,
    files,
    owner,
    archive,
    omissions,
    dryRun,
    signal,
  });
  const standardEmoji = await loadEmojiNames();
  const names = {
    person: (key: string) => accounts.get(key)?.username,
    group: (key: string) => channels.get(key)?.handle,
    emoji: (name: string) => {
      const custom = customEmoji.names.get(name);
      return custom === undefined ? standardEmoji(name) : shortcodeOf(custom);
    },
  };
  const plans = read.conversations.map((one) =>
    planConversation(one, { source, sourceName, accounts, channels, storedKeys, names, closed }),
  );
  noteShortened(people, plans, omissions);
  const outcomes = await importAll(
    read,
    plans,
    {
      target,
      source,
      accounts,
      names,
      formerKeys,
      files,
      omissions,
      dryRun,
      now: Date.now(),
      exportTime: read.spool.newestTime,
    },
    options,
  );
  const conversations = plans.map((plan, i): ConversationReport => {
    const { key, label, open, archived, tally, handle } = plan;
    const name = read.conversations[i]?.channel?.name;
    return {
      key,
      label,
      open,
      archived,
      tally,
      merged: channels.get(key)?.merge !== undefined,
      taken: channels.get(key)?.taken,
      kind: plan.direct ? 'direct' : 'group',
      renamedFrom: handle !== '' && handle !== name ? name : undefined,
      result: outcomes.get(plan)?.result ?? 'leftOut',
      why: outcomes.get(plan)?.why,
      beside: outcomes.get(plan)?.isBeside ? plan.title : undefined,
    };
  });
  conversations.sort(
    (a, b) => Number(a.kind === 'direct') - Number(b.kind === 'direct') || (a.label < b.label ? -1 : 1),
  );
  return {
    program: source.program,
    dryRun,
    people,
    conversations,
    omissions: omissions.list(),
    others,
    notes: [...(source.notes ?? []), ...customEmoji.notes],
  };
}

/** Whether messages are left out because their folder or channel matches no channel that the export lists. */
export function hasUnmatched({ conversations }: ImportReport): boolean {
  return conversations.some(({ why }) => why === 'unlisted');
}

/** In a dry run, people without an account get an id that no account has. */
function accountsOf(people: readonly PlannedPerson[]): Accounts {
  const living = people.filter(({ outcome }) => outcome.state !== 'deleted');
  return new Map(
    living.map((one, i) => {
      const { accountId, canOwn } = one.outcome;
      return [
        one.person.key,
        {
          ...one.outcome,
          accountId: accountId || String(i).padStart(22, '_'),
          canOwn: canOwn || isUndecided(one),
        },
      ];
    }),
  );
}

async function importAll(
  { spool }: ReadSource,
  plans: readonly ConversationPlan[],
  parts: ImportDependencies,
  { signal, onProgress }: HistoryImportOptions,
): Promise<ReadonlyMap<ConversationPlan, Outcome>> {
  const outcomes = new Map<ConversationPlan, Outcome>();
  const ends: Promise<void>[] = [];
  const messages = spool.sorted();
  let [next, done] = [messages.next(), 0];
  try {
    for (const [number, plan] of plans.entries()) {
      const conversation = await ConversationImport.open(parts, plan);
      for (; !next.done && next.value[0] === number; next = messages.next()) {
        await conversation.take(next.value[1]);
        done += 1;
        if (done % stride !== 0) continue;
        await nextTurn();
        signal.throwIfAborted();
        onProgress('messages', done / spool.count);
      }
      const end = conversation.finish().then((outcome) => void outcomes.set(plan, outcome));
      // It is awaited in its turn.
      end.catch(() => undefined);
      if (ends.push(end) > finishing) await ends.shift();
    }
    await Promise.all(ends);
  } finally {
    await Promise.allSettled(ends);
  }
  return outcomes;
}
