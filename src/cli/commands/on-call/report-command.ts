import { InvalidArgumentError, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { typedDate } from '../../../client/input/typed-time.js';
import {
  figuresOf,
  hoursOf,
  reportCsv,
  workingHoursText,
} from '../../../client/on-call-report/report-csv.js';
import { OnCallReportClient } from '../../../client/on-call-report/on-call-report-client.js';
import { minutesPerDay } from '../../../model/content/on-call.js';
import {
  emptySplit,
  sumOf,
  totalOf,
  type OnCallReport,
  type ReportRow,
  type Split,
  type WorkingHours,
} from '../../../model/content/on-call-report.js';
import { zonedText } from '../../../platform/time/zoned-text.js';
import { zoneArgument } from '../../arguments/doubts.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { table } from '../../output/lines.js';
import { withServerOptions } from '../../session/admin-session.js';
import { examples } from '../../session/command.js';
import { restrictions } from './layer-options.js';
import { withOnCall } from './on-call-command.js';

type ReportOptions = {
  readonly from?: string;
  readonly to?: string;
  readonly zone?: string;
  readonly workingHours?: WorkingHours;
  readonly csv?: true;
};

export function addReportCommand(oncall: Command): void {
  withServerOptions(oncall.command('report'))
    .description("show each person's hours on call and pages, split into working hours, nights and weekends")
    .argument('[name]', "a schedule's name (default: all schedules)")
    .option('--from <date>', 'the first day, such as 2027-01-01 (default: the start of last month)', date)
    .option('--to <date>', 'the last day, up to a year later (default: the end of the same month)', date)
    .option(
      '--zone <name>',
      "the time zone of days and working hours (default: the schedules' usual one)",
      zoneArgument,
    )
    .option(
      '--working-hours <hours>',
      "the working days and hours (default: 'mon-fri 09:00-17:00')",
      workingHours,
    )
    .option('--csv', 'print CSV for a spreadsheet')
    .addHelpText(
      'after',
      examples(
        'holdfast oncall report',
        'holdfast oncall report primary --from 2027-01-01 --to 2027-03-31 --csv > on-call.csv',
        "holdfast oncall report --zone Asia/Jerusalem --working-hours 'sun-thu 08:00-16:00'",
      ),
    )
    .action(
      withOnCall<ReportOptions>(async ({ connection, session, name, options }) => {
        const { output } = session;
        if (options.csv && session.options.json)
          throw new CliError(exitStatus.usage, 'Use either --csv or --json.');
        const report = await OnCallReportClient.of(connection).get({
          schedule: name,
          firstDay: options.from,
          lastDay: options.to,
          timeZone: options.zone,
          workingHours: options.workingHours,
        });
        const notes = notesOf(report).map((line) => printable(line));
        if (options.csv) {
          await output.write(Buffer.from(reportCsv(report)));
          output.note(notes.join('\n'));
        } else
          output.print([heading(report), rowsText(report), notes.join('\n')].join('\n\n'), jsonOf(report));
      }),
    );
}

function date(text: string): string {
  if (typedDate(text) !== undefined) return text;
  throw new InvalidArgumentError('Use a date such as 2027-01-31.');
}

function workingHours(text: string): WorkingHours {
  const [isValid, days = 'mon-fri ', times = ''] = /^([a-z-]+ )?([\d:]+-[\d:]+)$/i.exec(text.trim()) ?? [];
  const problem = new InvalidArgumentError(
    "Use hours within one day, such as 08:00-16:00 or 'sun-thu 08:00-16:00'.",
  );
  let windows: ReturnType<typeof restrictions>;
  try {
    windows = isValid ? restrictions(days + times) : [];
  } catch {
    throw problem;
  }
  const [start = NaN, end = NaN] = windows[0] ?? [];
  // A window that ends at midnight ends on the next day.
  const [startMinute, endMinute] = [start % minutesPerDay, end % minutesPerDay || minutesPerDay];
  if (!(startMinute < endMinute)) throw problem;
  return { days: windows.map(([opens]) => Math.floor(opens / minutesPerDay)), startMinute, endMinute };
}

function heading({ schedule, firstDay, lastDay, timeZone }: OnCallReport): string {
  return printable(`${schedule ? `@${schedule}` : 'All schedules'}, ${firstDay} to ${lastDay} (${timeZone})`);
}

function rowsText({ rows }: OnCallReport): string {
  if (rows.length === 0) return 'Nobody was on call in this period.';
  const hasPages = rows.some(({ pages }) => pages);
  const cellsOf = ({ username, seconds, pages }: Pick<ReportRow, 'username' | 'seconds' | 'pages'>) => [
    printable(username),
    ...figuresOf(seconds).map((one) => (one / 3_600).toFixed(1)),
    ...(hasPages ? figuresOf(pages ?? emptySplit).map(String) : []),
  ];
  const parts = ['working', 'nights', 'weekends'];
  const lines = [
    ['person', 'HOURS', ...parts, ...(hasPages ? ['PAGES', ...parts] : [])],
    ...rows.map(cellsOf),
    cellsOf({
      username: '(total)',
      seconds: sumOf(rows.map(({ seconds }) => seconds)),
      pages: sumOf(rows.flatMap(({ pages }) => pages ?? [])),
    }),
  ];
  const widths = lines[0]?.map((_, i) => Math.max(...lines.map((line) => line[i]?.length ?? 0))) ?? [];
  return table(lines.map((line) => line.map((cell, i) => (i > 0 ? cell.padStart(widths[i] ?? 0) : cell))));
}

function notesOf({ schedule, timeZone, workingHours: hours, cutoffTime, limits }: OnCallReport): string[] {
  const { channelCount, pagesStartTime, incompleteSchedules, outdatedZones } = limits;
  const channels = channelCount === 1 ? 'your only channel' : `your ${channelCount} channels`;
  return [
    `Working hours are ${workingHoursText(hours)}. Nights are the rest of those days, and weekends are the other days.`,
    cutoffTime !== undefined &&
      `The period hasn't ended, so it is counted until ${zonedText(cutoffTime, timeZone)}.`,
    channelCount === 0
      ? "Pages aren't counted. To see them, sign in as a member of the channels that get the alerts."
      : `Pages count each alert once per person${schedule ? ' who was on call' : ''}, and only the alerts that you can read in ${channels}.`,
    limits.retention && "Warning: retention may have deleted some of this period's alerts.",
    pagesStartTime !== undefined &&
      `Warning: there are too many alerts, so pages are counted only from ${zonedText(pagesStartTime, timeZone)}. Choose a shorter period.`,
    incompleteSchedules.length > 0 &&
      `Warning: some overrides or earlier settings of ${incompleteSchedules.map((one) => `@${one}`).join(', ')} are no longer stored, so hours can be wrong.`,
    outdatedZones.length > 0 &&
      `Warning: the server doesn't know the time zone ${outdatedZones.join(', ')}, and uses UTC.`,
  ].filter((line) => line !== false);
}

function jsonOf(report: OnCallReport): object {
  const { cutoffTime, limits } = report;
  const splitJson = (split: Split, convert = (amount: number) => amount): object => ({
    total: convert(totalOf(split)),
    working: convert(split.working),
    night: convert(split.night),
    weekend: convert(split.weekend),
  });
  return {
    schedule: report.schedule || null,
    first_day: report.firstDay,
    last_day: report.lastDay,
    time_zone: report.timeZone,
    working_hours: workingHoursText(report.workingHours),
    cutoff_time: cutoffTime === undefined ? null : iso(cutoffTime),
    people: report.rows.map(({ username, accountId, displayName, schedules, seconds, pages }) => ({
      username,
      account_id: accountId,
      display_name: displayName,
      schedules,
      hours: splitJson(seconds, hoursOf),
      pages: pages ? splitJson(pages) : null,
    })),
    limits: {
      channel_count: limits.channelCount,
      retention: limits.retention,
      pages_start_time: limits.pagesStartTime === undefined ? null : iso(limits.pagesStartTime),
      incomplete_schedules: limits.incompleteSchedules,
      outdated_zones: limits.outdatedZones,
    },
  };
}
