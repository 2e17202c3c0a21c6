import { isDeepStrictEqual } from 'node:util';
import { groupName, isSameName } from '../../../client/rules/conversation-names.js';
import { defaultPolicy } from '../../../model/content/urgent.js';
import {
  byName,
  channelPolicyEntry,
  integrationEntry,
  layerEntry,
  monitorEntry,
  overrideEntry,
  plannedEntry,
  policyEntry,
  sortedNames,
} from './entries.js';
import { fileVersion, type ChannelEntry, type OnCallFile, type ScheduleEntry } from './file-schema.js';
import type { SavedChannel, SavedSchedule, Setup } from './workspace.js';

/** The same setup always gives the same file. `notes`: what is left out. */
export function exportFile(setup: Setup): { readonly file: OnCallFile; readonly notes: readonly string[] } {
  const notes: string[] = [];
  const channels = setup.channels
    .filter(pages)
    .sort((a, b) => byName(a.handle || a.title, b.handle || b.title) || byName(a.handle, b.handle))
    .filter((channel) => {
      const reason = whyLeftOut(channel, setup);
      if (reason) notes.push(`${groupName(channel)} is left out, because ${reason}.`);
      return !reason;
    });
  const steps = [...setup.policies, ...channels.map(({ policy }) => policy)].flatMap((one) => one.steps);
  const used = new Set([...setup.schedules, ...steps].flatMap(({ teams }) => teams));
  const file = {
    version: fileVersion,
    teams: setup.teams
      .filter(({ name }) => used.has(name))
      .map(({ name, members }) => ({ name, members: sortedNames(members.map(({ username }) => username)) })),
    schedules: setup.schedules.map(scheduleEntry),
    policies: setup.policies.map((one) => ({
      name: one.name,
      owners: sortedNames(one.owners),
      ...policyEntry(one),
    })),
    channels: channels.map((one) => channelEntry(one, notes)),
  } satisfies OnCallFile;
  return { file, notes };
}

/** The caller's channels that an entry means. */
export function channelsNamed({ name, title }: ChannelEntry, { channels }: Setup): readonly SavedChannel[] {
  if (name !== undefined) return channels.filter(({ handle }) => isSameName(handle, name));
  return channels.filter((one) => one.handle === '' && isSameName(one.title, title?.trim()));
}

function pages({ policy, integrations, monitors }: SavedChannel): boolean {
  const isDefault = isDeepStrictEqual(channelPolicyEntry(policy), channelPolicyEntry(defaultPolicy));
  return !isDefault || integrations.length + monitors.length > 0;
}

function whyLeftOut({ role, handle, title, readOnly }: SavedChannel, setup: Setup): string | undefined {
  if (role !== 'owner') return "you don't own it";
  if (readOnly) return 'it is archived';
  const isAmbiguous = handle === '' && channelsNamed({ title }, setup).length > 1;
  return isAmbiguous ? 'another channel has the same title. Give it a name' : undefined;
}

function scheduleEntry({ name, timeZone, owners, layers, planned, overrides }: SavedSchedule): ScheduleEntry {
  return {
    name,
    time_zone: timeZone,
    owners: sortedNames(owners),
    layers: layers.map(layerEntry),
    ...(planned && { planned: plannedEntry(planned, timeZone) }),
    ...(overrides.length > 0 && { overrides: overrides.map((one) => overrideEntry(one, timeZone)) }),
  };
}

function channelEntry(channel: SavedChannel, notes: string[]): ChannelEntry {
  const { handle, title, join, policy, monitors } = channel;
  const integrations = channel.integrations.filter((one, i, all) => {
    const where = `${one.name} in ${groupName(channel)}`;
    const isFirst = all.findIndex(({ name }) => name === one.name) === i;
    if (!isFirst) notes.push(`${where} has several URLs. The file has the settings of the oldest.`);
    else if (one.paging !== 'all')
      notes.push(
        `${where} is a bot's token. In another workspace, it would page for every alert that no rule matches.`,
      );
    return isFirst;
  });
  return {
    ...(handle && { name: handle }),
    ...(title !== handle && { title }),
    ...(join !== 'open' && { private: true }),
    ...channelPolicyEntry(policy),
    integrations: integrations.map(integrationEntry).sort((a, b) => byName(a.name, b.name)),
    monitors: monitors
      .map((one) => monitorEntry(one, one.state === 'paused'))
      .sort((a, b) => byName(a.name, b.name)),
  };
}
