import { allPages } from '../../../client/rpc/all-pages.js';
import { groupName } from '../../../client/rules/conversation-names.js';
import { addedAtOnce, maxTitle } from '../../../client/rules/limits.js';
import { defaultPolicy, type EscalationPolicy, type EscalationRules } from '../../../model/content/urgent.js';
import { difference } from './difference.js';
import { channelPolicyEntry, sortedNames } from './entries.js';
import { channelsNamed } from './export-file.js';
import type { ChannelEntry } from './file-schema.js';
import { folded } from './names.js';
import { namesIn, readRules } from './plan-policies.js';
import { planIntegrations, planMonitors, type PlannedChannel } from './plan-sources.js';
import type { Plan } from './plan.js';
import type { SavedChannel } from './workspace.js';
import type { Path } from './yaml-text.js';

type SharedRules = ReadonlyMap<string, EscalationRules>;

/** Returns the policies of the caller's channels by their names, as they are once the file is applied. */
export async function planChannels(
  plan: Plan,
  shared: SharedRules,
): Promise<readonly (readonly [string, EscalationPolicy])[]> {
  const { setup, file } = plan;
  const { channels = [] } = file.data;
  const nameOf = ({ name = '', title = '' }: ChannelEntry): string =>
    groupName({ handle: name, title: title.trim() });
  plan.requireDistinct(channels.map((entry, i) => [['channels', i], nameOf(entry)]));
  // Integrations are bots, whose names are unique in the workspace.
  plan.requireDistinct(
    channels.flatMap(({ integrations = [] }, i) =>
      integrations.map(({ name }, j) => [['channels', i, 'integrations', j], name] as const),
    ),
  );
  const others = new Set(setup.channels);
  const policies: [string, EscalationPolicy][] = [];
  for (const [i, entry] of channels.entries()) {
    const at = ['channels', i];
    const [saved, another] = channelsNamed(entry, setup);
    const channel = { id: saved?.id ?? '', name: nameOf(entry), at, saved };
    if (saved) others.delete(saved);
    if (another)
      file.report(
        at,
        `Several of your channels have the title ${JSON.stringify(entry.title)}. Give one a name, and use that.`,
      );
    const changesBefore = plan.changes.length;
    const policy = readPolicy(plan, at, entry, saved, shared);
    policies.push([channel.name, policy]);
    const details = difference(
      channelPolicyEntry(saved?.policy ?? defaultPolicy),
      channelPolicyEntry(policy),
    );
    plan.settle(details.length > 0);
    const rules = shared.get(policy.shared ?? '') ?? policy;
    const paged = sortedNames(namesIn(rules).flatMap((name) => plan.names.peopleIn(name)));
    const required =
      details.length > 0 && entry.policy !== undefined
        ? sortedNames(policy.steps.flatMap(({ people }) => people))
        : [];
    // People in schedules and shared policies join a public channel when they are paged.
    const teams = policy.shared
      ? []
      : namesIn(policy).filter((name) => plan.names.find(name)?.kind !== 'schedule');
    const expected =
      saved?.join === 'open' ? sortedNames(teams.flatMap((name) => plan.names.peopleIn(name))) : paged;
    if (saved) await planMembers(plan, channel, saved, required, expected);
    else await planCreation(plan, channel, entry, paged);
    for (const name of required)
      if (!saved && plan.names.find(name)?.disabled)
        file.report([...at, 'policy'], `${name} is disabled, and can't be added to ${channel.name}.`);
    if (details.length > 0)
      plan.changes.push({
        action: 'update',
        kind: 'channel',
        name: channel.name,
        at: [...at, 'policy'],
        details: saved ? details : difference(undefined, channelPolicyEntry(policy)),
        run: async () =>
          plan.workspace.ask(async () => plan.workspace.policies.setPolicy(channel.id, policy)),
      });
    await planIntegrations(plan, channel, entry.integrations);
    planMonitors(plan, channel, entry.monitors);
    if (saved && plan.changes.length > changesBefore) {
      if (saved.role !== 'owner')
        file.report(at, `Only the owners of ${channel.name} can change it, or see its integrations.`);
      else if (saved.readOnly) file.report(at, `${channel.name} is archived.`);
    }
  }
  return [...policies, ...[...others].map((one) => [groupName(one), one.policy] as const)];
}

/** As the API saves it: a shared policy has no steps. */
function readPolicy(
  plan: Plan,
  at: Path,
  entry: ChannelEntry,
  saved: SavedChannel | undefined,
  shared: SharedRules,
): EscalationPolicy {
  const before: EscalationPolicy = saved?.policy ?? defaultPolicy;
  const { senders = before.senders, policy = before.shared } = entry;
  if (policy === undefined || policy === '') return { ...before, senders };
  if (typeof policy === 'object')
    return { ...readRules(plan, [...at, 'policy'], policy), senders, shared: '' };
  if (!shared.has(folded(policy)))
    plan.defer([...at, 'policy'], `There is no shared policy named ${JSON.stringify(policy)}.`);
  return { ...defaultPolicy, senders, shared: folded(policy) };
}

/** A new channel has no messages to reveal, so it gets everyone whom its policy can page. */
async function planCreation(
  plan: Plan,
  channel: PlannedChannel,
  entry: ChannelEntry,
  people: readonly string[],
): Promise<void> {
  const { workspace, file } = plan;
  const { groups } = workspace.client;
  const { at, name } = channel;
  const { name: handle = '', title = handle, private: isPrivate = handle === '' } = entry;
  if (title.trim() === '') file.report(at, 'A channel needs a "name" or a "title".');
  else if (handle === '' && !isPrivate) file.report(at, 'A public channel needs a "name".');
  if (Array.from(title).length > maxTitle)
    file.report([...at, 'title'], `A title can have up to ${maxTitle} characters.`);
  if (handle !== '' && (await workspace.ask(async () => groups.list({ pattern: handle }))).items.length > 0)
    file.report(at, `${name} exists, but you aren't a member. Ask one of its owners to make you an owner.`);
  if (isPrivate && plan.options.hasToken && people.length > addedAtOnce)
    file.report(
      at,
      `An on-call token can create a private channel for up to ${addedAtOnce} people. Create ${name} in the app.`,
    );
  const details = difference(undefined, {
    title: title === handle ? undefined : title,
    private: isPrivate || undefined,
    members: people,
  });
  const run = async (): Promise<void> => {
    const settings = { handle, title: title.trim(), join: isPrivate ? 'invited' : 'open' } as const;
    channel.id = (
      await workspace.ask(async () => groups.create({ ...settings, usernames: people.slice(0, addedAtOnce) }))
    ).id;
    await addMembers(plan, channel, people.slice(addedAtOnce));
  };
  plan.changes.push({ action: 'create', kind: 'channel', name, at, details, run });
}

/** Adds only the people whom the file names in the channel's own steps. Nobody should get in as a side effect of a rotation. */
async function planMembers(
  plan: Plan,
  channel: PlannedChannel,
  saved: SavedChannel,
  required: readonly string[],
  paged: readonly string[],
): Promise<void> {
  const { workspace, file } = plan;
  if (paged.length + required.length === 0) return;
  const list = async (banned: boolean): Promise<ReadonlySet<string>> => {
    const members = await allPages(async (page) =>
      workspace.ask(async () =>
        workspace.client.groups.listMembers({ conversationId: saved.id, banned, ...page }),
      ),
    );
    return new Set(members.map(({ username }) => username));
  };
  const members = await list(false);
  const absent = paged.filter((name) => !members.has(name) && !required.includes(name));
  if (absent.length > 0)
    plan.notes.push(
      `Warning: the policy of ${channel.name} names people who can't read its alerts. Add ${absent.join(', ')} to the channel.`,
    );
  const added = required.filter((name) => !members.has(name));
  if (added.length === 0 || saved.role !== 'owner') return;
  const at = [...channel.at, 'policy'];
  const banned = await list(true);
  for (const name of added) {
    if (banned.has(name)) file.report(at, `${name} is banned from ${channel.name}.`);
    else if (plan.names.find(name)?.disabled)
      file.report(at, `${name} is disabled, and can't be added to ${channel.name}.`);
    else if (plan.options.hasToken && saved.join !== 'open')
      file.report(
        at,
        `${name} isn't in ${channel.name}, and an on-call token can't add people to a private channel. Add them in the app.`,
      );
  }
  const run = async () => addMembers(plan, channel, added);
  plan.changes.push({
    action: 'update',
    kind: 'channel',
    name: channel.name,
    at,
    details: [`new members: ${added.join(', ')}`],
    run,
  });
}

async function addMembers(
  { workspace }: Plan,
  { id }: PlannedChannel,
  people: readonly string[],
): Promise<void> {
  for (let at = 0; at < people.length; at += addedAtOnce) {
    const request = { conversationId: id, usernames: people.slice(at, at + addedAtOnce) };
    await workspace.ask(async () => workspace.client.groups.addMembers(request));
  }
}
