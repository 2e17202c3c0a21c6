import { importLimits, type ImportTarget, type ImportedPart } from '../../model/imports.js';
import { maxNameLength, namePattern } from '../../model/limits.js';
import { candidates } from './names.js';
import { PlanError } from './people-plan.js';
import type { FoundConversation } from './read-source.js';
import type { SourceChannel } from './source/source.js';

/** The owner's choices for channels, which are identified by their names or keys in the export. */
export type ChannelChoices = {
  /**
   * `general`, or `general=lobby`: the history goes into this existing channel. '*': each public channel, unless it is
   * archived, whose name a public channel has here.
   */
  readonly merge?: readonly string[] | undefined;
  /** `general=old-general`: the channel is created with this handle. */
  readonly renameChannel?: readonly string[] | undefined;
};

/** The existing channel that has the name of a channel in the export. */
export type TakenName = {
  readonly handle: string;
  readonly open: boolean;
  /** Merged messages would follow the existing ones, with their times in their texts. */
  readonly hasMessages: boolean;
  /** Why the two can't be merged. */
  readonly obstacle: MergeObstacle | undefined;
};

export type ChannelPlan = {
  readonly handle: string;
  /** `now`: this import is the first to merge the channel. */
  readonly merge: 'now' | 'earlier' | undefined;
  /** Only for a channel that wasn't imported before. */
  readonly taken: TakenName | undefined;
};

const obstacles = {
  private: 'it is public, so everyone could read the private history',
  archived: 'it is archived',
  unavailable: 'it does not exist or cannot take imported messages',
} as const;
export type MergeObstacle = keyof typeof obstacles;

type Choice = { readonly merges: boolean; readonly handle: string };
type Named = { readonly channel: SourceChannel; readonly name: string };

/**
 * Finds the handle of each channel, by its key, without changing anything. A channel that only has the same name is used
 * only if the owner says so (G11). Throws PlanError.
 */
export async function planChannels(
  target: ImportTarget,
  source: string,
  conversations: readonly FoundConversation[],
  options: ChannelChoices & { readonly closed: boolean },
): Promise<ReadonlyMap<string, ChannelPlan>> {
  const channels = conversations.flatMap(({ channel }) =>
    channel && channel.kind !== 'chat'
      ? [{ channel, name: candidates([channel.name], 'group', source).next().value }]
      : [],
  );
  const choices = choicesOf(channels, options);
  const used = new Set([...choices.values()].map(({ handle }) => fold(handle)));
  const plans = new Map<string, ChannelPlan>();
  for (const { channel, name } of channels) {
    const place = { source, key: channel.key, pair: [] };
    const choice = choices.get(channel);
    const inspect = async (handle: string) => {
      const part = await target.get({ place: { ...place, mergeInto: handle }, afterSeq: 0, handles: [] });
      return takenName(part, handle, channel.kind === 'public' && !options.closed);
    };
    const handles = choice ? [choice.handle] : unusedHandles(channel, source, used);
    const own = await target.get({ place, afterSeq: Number.MAX_SAFE_INTEGER, handles });
    if (own.closed) continue;
    const isNew = own.headSeq === 0;
    const isTaken = isNew && (choice !== undefined || (handles[0] === name && own.handle !== name));
    const namesake = isTaken ? await inspect(name) : undefined;
    const taken = namesake?.obstacle === 'unavailable' ? undefined : namesake;
    let plan: ChannelPlan = { handle: own.handle, merge: own.merged ? 'earlier' : undefined, taken };
    if (choice?.merges && isNew) {
      const { obstacle, handle } = await inspect(choice.handle);
      if (obstacle)
        throw new PlanError(
          `${channel.name} can't be merged into #${handle}, because ${obstacles[obstacle]}`,
        );
      plan = { handle, merge: 'now', taken };
    } else if (
      choice &&
      (fold(own.handle) !== fold(choice.handle) || choice.merges !== (own.merged ?? false))
    )
      throw new PlanError(
        isNew || own.handle === ''
          ? `${channel.name} can't be named #${choice.handle}, because that name is taken`
          : `${channel.name} was already imported as #${own.handle}, and this cannot be changed`,
      );
    else if (!choice && options.merge?.includes('*') && !channel.archived && taken?.open && !taken.obstacle)
      plan = { handle: taken.handle, merge: 'now', taken };
    if (plan.handle === '' && !plan.merge) continue;
    plans.set(channel.key, plan);
    used.add(fold(plan.handle));
  }
  return plans;
}

function unusedHandles({ name }: SourceChannel, source: string, used: ReadonlySet<string>): string[] {
  const all = candidates([name], 'group', source);
  const handles: string[] = [];
  while (handles.length < importLimits.handles) {
    const { value } = all.next();
    if (!used.has(fold(value))) handles.push(value);
  }
  return handles;
}

function takenName(part: ImportedPart, handle: string, isPublic: boolean): TakenName {
  const { merged, open, archived, ownSeq, seqs } = part;
  const obstacle = !merged
    ? 'unavailable'
    : archived
      ? 'archived'
      : open && !isPublic
        ? 'private'
        : undefined;
  return { handle: merged ? part.handle : handle, open, hasMessages: ownSeq + seqs.length > 0, obstacle };
}

function choicesOf(
  channels: readonly Named[],
  { merge = [], renameChannel = [] }: ChannelChoices,
): ReadonlyMap<SourceChannel, Choice> {
  // Later entries win: a key is the most exact.
  const byName = new Map([
    ...channels.toReversed().map((one) => [fold(one.name), one] as const),
    ...channels.toReversed().map((one) => [fold(one.channel.name), one] as const),
    ...channels.map((one) => [one.channel.key, one] as const),
  ]);
  const choices = new Map<SourceChannel, Choice>();
  const handles = new Set<string>();
  const choose = (text: string, merges: boolean) => {
    const [, called = text, given] = /^(.*)=#?([^=]*)$/su.exec(text) ?? [];
    const found = byName.get(called) ?? byName.get(fold(called.replace(/^#/, '')));
    if (!found) throw new PlanError(`there is no channel named ${called} in the export`);
    if (choices.has(found.channel)) throw new PlanError(`there is more than one choice for ${called}`);
    const handle = given ?? found.name;
    if (handle.length > maxNameLength || !namePattern.test(handle))
      throw new PlanError(
        `"${handle}" is not a valid channel name. Use up to ${maxNameLength} characters: letters a to z, digits, '.', '_' and '-'.`,
      );
    if (handles.has(fold(handle))) throw new PlanError(`#${handle} was chosen for more than one channel`);
    handles.add(fold(handle));
    choices.set(found.channel, { merges, handle });
  };
  for (const text of merge) if (text !== '*') choose(text, true);
  for (const text of renameChannel) choose(text, false);
  return choices;
}

function fold(name: string): string {
  return name.toLowerCase();
}
