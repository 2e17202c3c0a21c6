import type { Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { hoursText, parseHours, timeText } from '../../../client/input/weekly-hours.js';
import { QuietHoursClient, type QuietHoursUpdate } from '../../../client/rpc/quiet-hours-client.js';
import { quietEnd, type QuietHours, type WeeklyHours } from '../../../client/rules/quiet-hours.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { Conversation } from '../../../client/types.js';
import { hour } from '../../../platform/time/durations.js';
import { zoneArgument } from '../../arguments/doubts.js';
import { duration } from '../../arguments/duration.js';
import { findTarget, whoHelp } from '../../arguments/target.js';
import { wordsToAdd, wordsToRemove } from '../../arguments/typed-words.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

type HoursOptions = {
  readonly in?: string;
  readonly none?: boolean;
  readonly asUsual?: boolean;
  readonly zone?: string;
};
type AllowOptions = {
  readonly word?: readonly string[];
  readonly mentions?: boolean;
  readonly urgent?: boolean;
  readonly escalations?: boolean;
  readonly remove?: boolean;
};

/** Commands for the hours in which messages notify the user of nothing, on all devices. */
export function addQuietCommand(program: Command): void {
  const quiet = program
    .command('quiet')
    .description('pause notifications or set quiet hours, on all your devices')
    .addHelpText(
      'after',
      examples(
        'holdfast quiet',
        'holdfast quiet now 8h',
        'holdfast quiet hours 22:00-7:00',
        'holdfast quiet allow ben --word fire',
        "holdfast quiet hours --in '#on-call' --none",
      ),
    );

  quiet
    .command('show', { isDefault: true })
    .description('show your quiet hours and their exceptions')
    .addHelpText('after', examples('holdfast quiet show'))
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        await print(session, client, await QuietHoursClient.of(client).get());
      }),
    );

  quiet
    .command('now')
    .argument('[time]', 'how long to pause, such as 30m, 8h or 2d (default: 1h)', duration)
    .description('pause notifications')
    .addHelpText('after', examples('holdfast quiet now', 'holdfast quiet now 8h'))
    .action(
      act(
        async (session, [time]) => change(session, { until: serverClock.time() + Number(time ?? hour) }),
        () => undefined,
      ),
    );

  quiet
    .command('end')
    .description('resume notifications now; your next quiet hours start as scheduled')
    .addHelpText('after', examples('holdfast quiet end'))
    .action(act(async (session) => change(session, { end: true })));

  quiet
    .command('hours')
    .argument(
      '[times...]',
      "a time range, such as 22:00-7:00; for different hours on different days, write 'mon-fri 22:00-7:00 sat,sun 0:00-24:00'",
    )
    .option('--none', 'turn off quiet hours')
    .option(
      '--in <who>',
      `set quiet hours for only this conversation, or turn them off with "--none" (${whoHelp})`,
    )
    .option('--as-usual', 'with --in: use your default quiet hours again')
    .option(
      '--zone <name>',
      "your time zone, such as Europe/Berlin (default: your saved time zone, or this machine's if none is saved)",
      zoneArgument,
    )
    .description('set your weekly quiet hours')
    .addHelpText(
      'after',
      examples(
        'holdfast quiet hours 22:00-7:00',
        'holdfast quiet hours mon-fri 18:00-8:00 sat,sun 0:00-24:00',
        "holdfast quiet hours --in '#on-call' --none",
      ),
    )
    .action(
      act<HoursOptions>(
        async (session, times, options) => {
          const hours = hoursIn(times, options);
          const { client } = await session.loggedIn();
          const calls = QuietHoursClient.of(client);
          const { in: who, zone } = options;
          const isFirst = hours !== undefined && hours.length > 0 && (await calls.get()).timeZone === '';
          const timeZone = zone ?? (isFirst ? Intl.DateTimeFormat().resolvedOptions().timeZone : undefined);
          const target = who === undefined ? undefined : await findTarget(client, who);
          const found = target && (await client.getConversation(target, { unopened: true }));
          const wish = found ? { conversation: { id: found.id, hours } } : hours && { hours };
          await change(session, { ...(timeZone !== undefined && { timeZone }), ...wish }, found);
        },
        (_args, options) => options.in,
      ),
    );

  quiet
    .command('allow')
    .argument('[people...]', 'usernames')
    .option('--word <word>', 'allow messages that contain this word; can be repeated', append)
    .option('--mentions', 'allow messages that mention you by name')
    .option('--urgent', 'allow urgent messages addressed to you')
    .option('--escalations', 'allow pages that escalate to you (allowed by default)')
    .option('--remove', 'remove these exceptions instead of adding them')
    .description('choose which messages can notify you during quiet hours')
    .addHelpText(
      'after',
      examples(
        'holdfast quiet allow ben --word fire --mentions',
        'holdfast quiet allow ben --remove',
        'holdfast quiet allow --escalations --remove',
      ),
    )
    .action(
      act<AllowOptions>(
        async (session, people, { word = [], mentions, urgent, escalations, remove = false }) => {
          if (people.length === 0 && word.length === 0 && !mentions && !urgent && !escalations)
            throw new CliError(
              exitStatus.usage,
              'specify a username, --word, --mentions, --urgent or --escalations',
            );
          await change(session, {
            ...(remove
              ? { removePeople: people, removeWords: wordsToRemove(word) }
              : { addPeople: people, addWords: wordsToAdd(word) }),
            ...(mentions && { mentions: !remove }),
            ...(urgent && { urgent: !remove }),
            ...(escalations && { escalations: !remove }),
          });
        },
      ),
    );
}

/** Undefined: the user's own hours, or no change. Throws CliError. */
function hoursIn(times: readonly string[], options: HoursOptions): readonly WeeklyHours[] | undefined {
  const { none = false, asUsual = false, in: who, zone } = options;
  const isOnlyZone = zone !== undefined && who === undefined && times.length === 0 && !none;
  if (asUsual && who === undefined) throw new CliError(exitStatus.usage, '--as-usual needs --in');
  if ([times.length > 0, none, asUsual, isOnlyZone].filter(Boolean).length !== 1)
    throw new CliError(exitStatus.usage, 'specify either a time range such as 22:00-7:00, or --none');
  if (none) return [];
  if (times.length === 0) return undefined;
  const hours = parseHours(times.join(' '));
  if (hours) return hours;
  throw new CliError(exitStatus.usage, `'${printable(times.join(' '))}' is not a valid schedule.`, {
    hint: 'Use this format: mon-fri 22:00-7:00 sat,sun 0:00-24:00',
  });
}

async function change(session: CliSession, wish: QuietHoursUpdate, found?: Conversation): Promise<void> {
  const { client } = await session.loggedIn();
  await print(session, client, await QuietHoursClient.of(client).update(wish), found);
}

/** `found`: a conversation that may have no message yet, so that the servers do not name it by its id. */
async function print(
  session: CliSession,
  client: ChatClient,
  quiet: QuietHours,
  found?: Conversation,
): Promise<void> {
  if (session.options.json) {
    session.output.print('', quietJson(quiet));
    return;
  }
  const { timeZone, hours, people, words, mentions, conversations } = quiet;
  const end = quietEnd(quiet, serverClock.time());
  const through = [
    ...people.map(({ username }) => printable(username)),
    ...words.map((word) => `"${printable(word)}"`),
    ...(mentions ? ['mentions of you'] : []),
    ...(quiet.urgent ? ['urgent messages'] : []),
    ...(quiet.escalations === false ? [] : ['escalations']),
  ];
  const names = await namesOf(client, conversations);
  const rows = [
    ['now', end === undefined ? 'notifications are on' : `notifications are paused until ${localTime(end)}`],
    ['quiet hours', hours.length === 0 ? 'none' : `${hoursText(hours)} (${timeZone})`],
    ['exceptions', through.length === 0 ? 'nothing' : through.join(', ')],
    ...conversations.map((one, i) => [
      `in ${one.conversationId === found?.id && !found.group ? found.title : (names[i] ?? '')}`,
      one.hours.length === 0 ? 'no quiet hours' : hoursText(one.hours),
    ]),
  ];
  session.output.print(table(rows), {});
}

function append(word: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, word];
}

/** The part of the output of `--json` about quiet hours. `quiet_until`: null if it is not quiet now. */
function quietJson(quiet: QuietHours) {
  const { timeZone, hours, people, words, mentions, conversations } = quiet;
  const end = quietEnd(quiet, serverClock.time());
  return {
    quiet_until: end === undefined ? null : iso(end),
    time_zone: timeZone,
    hours: hours.map(hoursJson),
    people: people.map(({ username }) => username),
    words,
    mentions,
    urgent: quiet.urgent ?? false,
    escalations: quiet.escalations ?? true,
    conversations: conversations.map((one) => {
      return { conversation_id: one.conversationId, hours: one.hours.map(hoursJson) };
    }),
  };
}

/** `days`: 1 is Monday. */
function hoursJson({ days, start, end }: WeeklyHours) {
  return { days, start: timeText(start), end: timeText(end) };
}
