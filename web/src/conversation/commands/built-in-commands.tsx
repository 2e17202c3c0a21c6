import { ambiguousCount, typedDuration } from '../../../../src/client/input/typed-duration.js';
import { TeamClient } from '../../../../src/client/rpc/team-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Conversation, Group } from '../../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { LeaveGroupDialog } from '../../groups/leave-group-dialog.js';
import { language } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { openIncidentDialog } from '../../incidents/open-dialog.js';
import { channelName } from '../../model/conversations/channel-name.js';
import { isMuted } from '../../model/conversations/listed.js';
import { returnTo } from '../../navigation/history.js';
import { go } from '../../navigation/route.js';
import { mutedLevel } from '../../notifications/mute-conversation.js';
import { openStatusDialog } from '../../people/status/open-status-dialog.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { comingTime } from '../../ui/time/long-times.js';
import { emojiNamed } from '../emoji/emoji-codes.js';
import { briefly, type CommandContext, type CommandOutcome } from './command-context.js';
import { remind } from './remind.js';

type Run<Context> = (words: string, context: Context) => Promise<CommandOutcome>;
type BuiltInCommand = { readonly run: Run<CommandContext>; readonly needsGroup?: true };
type InGroup = CommandContext & { readonly conversation: Conversation; readonly group: Group };

/** In the order of the menu. Each has a usage and a description in the catalog. */
export const builtInNames = ['remind', 'status', 'invite', 'topic', 'mute', 'leave', 'incident'] as const;
type BuiltInName = (typeof builtInNames)[number];

export const builtInCommands: Readonly<Record<BuiltInName, BuiltInCommand>> = {
  remind: { run: remind },
  status: { run: setStatus },
  invite: forGroups(invite),
  topic: forGroups(setTopic),
  mute: { run: mute },
  leave: forGroups(leave),
  incident: { run: declareIncident },
};

export function isBuiltIn(name: string): name is BuiltInName {
  return Object.hasOwn(builtInCommands, name);
}

/** An encrypted conversation has no commands that would send a text to a server without asking. */
export function isOffered(name: BuiltInName, conversationId: string | undefined): boolean {
  if (isEncryptedDirect(conversationId)) return name === 'mute' || name === 'incident';
  return !isEncrypted(conversationId) || ['invite', 'mute', 'leave', 'incident'].includes(name);
}

function forGroups(run: Run<InGroup>): BuiltInCommand {
  return {
    needsGroup: true,
    run: async (words, context) => {
      const { conversation } = context.timeline.getSnapshot();
      if (!conversation?.group) return { problem: t('commands.onlyChannels') };
      return run(words, { ...context, conversation, group: conversation.group });
    },
  };
}

/** Empty for the word that clears. */
function lineOf(words: string): string {
  return words.toLowerCase() === 'clear' ? '' : words.replace(/\s+/g, ' ');
}

async function setStatus(words: string, { open }: CommandContext): Promise<CommandOutcome> {
  if (words === '') {
    openStatusDialog();
    return { done: '' };
  }
  const status = lineOf(words).replace(/^:([^\s:]+):/, (code, name: string) => emojiNamed(name, []) ?? code);
  open.model.people.learn([await open.session.client.people.setProfile({ status }, briefly)]);
  return {
    done: status === '' ? t('commands.statusCleared') : t('commands.statusSet', { status: isolated(status) }),
  };
}

async function declareIncident(words: string, { timeline }: CommandContext): Promise<CommandOutcome> {
  // A direct conversation has no ID before its first message.
  openIncidentDialog({
    kind: 'declare',
    title: words.replace(/\s+/g, ' '),
    typedIn: timeline.conversationId ?? '',
  });
  return Promise.resolve({ done: '' });
}

async function setTopic(words: string, { open, conversation }: InGroup): Promise<CommandOutcome> {
  if (words === '') return { problem: t('commands.topicMissing') };
  const topic = lineOf(words);
  await open.session.client.groups.update({ conversationId: conversation.id, topic }, briefly);
  return { done: topic === '' ? t('commands.topicCleared') : t('commands.topicSet') };
}

async function invite(words: string, { open, conversation }: InGroup): Promise<CommandOutcome> {
  const { client } = open.session;
  const typed = words.split(/[\s,]+/).filter((word) => word !== '' && word !== 'and');
  if (typed.length === 0) {
    go({ page: 'conversation', id: conversation.id, part: 'add' });
    return { done: '' };
  }
  // A stray word could be somebody's username.
  if (!typed.every((word) => /^@./.test(word))) return { problem: t('commands.inviteUsage') };
  const usernames = await TeamClient.of(client).expand(
    typed.map((word) => word.slice(1)),
    briefly,
  );
  await client.groups.addMembers({ conversationId: conversation.id, usernames }, briefly);
  const names = new Intl.ListFormat(language).format(typed.map(isolated));
  return { done: t('commands.invited', { names, channel: isolated(channelName(conversation)) }) };
}

async function mute(words: string, { open, timeline }: CommandContext): Promise<CommandOutcome> {
  const { conversation } = timeline.getSnapshot();
  if (!conversation) return { problem: t('commands.nothingToMute') };
  const typed = words.replace(/^for\s+/i, '').replace(/^an?\s+/i, '1 ');
  const count = ambiguousCount(typed);
  if (count !== undefined) return { problem: t('commands.ambiguousUnit', { count, days: `${count * 30}` }) };
  const length = typedDuration(typed);
  if (words !== '' && length === undefined) return { problem: t('commands.muteUsage') };
  const { client } = open.session;
  const now = serverClock.time();
  if (isMuted(conversation, now) && length === undefined) {
    await client.setNotifications(conversation, undefined, briefly);
    return { done: t('commands.unmuted') };
  }
  const level = mutedLevel(conversation, now);
  await client.setNotifications(
    conversation,
    { level, ...(length !== undefined && { until: now + length }) },
    briefly,
  );
  const muted =
    length === undefined
      ? t('commands.muted')
      : t('commands.mutedUntil', { time: comingTime(now + length, now) });
  return { done: level === 'none' ? muted : t('menus.mentionsNotify', { muted }) };
}

async function leave(words: string, { open, conversation, group }: InGroup): Promise<CommandOutcome> {
  if (words !== '') return { problem: t('commands.leaveUsage') };
  const left = t('commands.left', { channel: isolated(channelName(conversation)) });
  // Joining again would not undo it.
  if (group.join !== 'open' || group.role === 'owner')
    return {
      dialog: ({ done, close }) => (
        <LeaveGroupDialog
          end="leave"
          conversation={conversation}
          group={group}
          onLeft={() => done(left)}
          onClose={close}
        />
      ),
    };
  await open.session.client.groups.leave(conversation.id, briefly);
  if (location.hash.includes(conversation.id)) returnTo('#/');
  return { done: left };
}
