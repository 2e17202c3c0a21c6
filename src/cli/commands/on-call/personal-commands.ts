import { Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { duration } from '../../arguments/duration.js';
import { iso } from '../../json/iso-time.js';
import { localTime } from '../../output/lines.js';
import { examples } from '../../session/command.js';
import { durationText } from './layer-options.js';
import { withOnCall } from './on-call-command.js';

export function addPersonalOnCallCommands(oncall: Command): void {
  oncall
    .command('reminder')
    .description("show or set how long before a shift you're reminded")
    .argument('[time]', 'a duration such as 2h or 1d, or off', (text) =>
      text === 'off' ? '0' : `${duration(text) / 60_000}`,
    )
    .addHelpText('after', examples('holdfast oncall reminder 2h', 'holdfast oncall reminder off'))
    .action(
      withOnCall(async ({ client, session, name: minutes }) => {
        if (minutes !== '') await client.setReminder(Number(minutes));
        const { leadMinutes } = await client.settings();
        const line =
          leadMinutes === 0
            ? 'Shift reminders are off.'
            : `You're reminded ${durationText(leadMinutes)} before a shift.`;
        session.output.print(line, { lead_minutes: leadMinutes });
      }),
    );

  oncall
    .command('feed')
    .description('create a secret link for your calendar app; it replaces the previous link')
    .argument(
      '[name]',
      "a schedule, to get everyone's shifts in it (default: your own shifts in all schedules)",
    )
    .option('--revoke', 'revoke the link without creating a new one')
    .addOption(new Option('--list', 'list your feeds, without their links').conflicts('revoke'))
    .addHelpText('after', examples('holdfast oncall feed', 'holdfast oncall feed primary --revoke'))
    .action(
      withOnCall<{ revoke?: boolean; list?: boolean }>(
        async ({ client, session: { output }, name, options }) => {
          const schedule = name.toLowerCase() || null;
          if (options.list) {
            const { feeds } = await client.settings();
            if (feeds.length === 0) output.note('You have no calendar feeds.');
            for (const one of feeds)
              output.print(
                `${one.schedule ? `@${printable(one.schedule)}` : 'Your shifts'}, created ${localTime(one.createTime)}`,
                { schedule: one.schedule || null, create_time: iso(one.createTime) },
              );
          } else if (options.revoke) {
            const revoked = await client.revokeFeed(name);
            output.print(revoked ? 'Revoked the link.' : 'There was no such feed.', { schedule, revoked });
          } else {
            const { path, urls } = await client.createFeed(name);
            const url = urls[0] ?? path;
            output.print(printable(url), { schedule, url, urls });
            output.note(
              "Subscribe to this link in your calendar app. Anyone who has it can see the shifts, and it won't be shown again.",
            );
          }
        },
      ),
    );
}
