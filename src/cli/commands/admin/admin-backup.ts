import type { Command } from 'commander';
import { isBackupDue, oldBackupDays } from '../../../client/display-text/backup-age.js';
import { printable } from '../../../client/display-text/printable.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { backupScheduleJson } from '../../json/backup-json.js';
import { iso } from '../../json/iso-time.js';
import { backupScheduleLines } from '../../output/backup-lines.js';
import { localTime } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

/** Adds `last-backup` to `admin`. */
export function addLastBackupCommand(admin: Command): void {
  commandsOf(admin)(
    'last-backup',
    'show when the last backup was made, and how to make one',
    'last-backup',
    'last-backup --json | jq .due',
  ).action(
    administrate(async ({ admin: calls, session }) => {
      const backup = await calls.lastBackup();
      const { time, command, schedule } = backup;
      const due = isBackupDue(backup, serverClock.time());
      const age = due && (!schedule || schedule.local) ? `, more than ${oldBackupDays} days ago` : '';
      const known =
        time === undefined
          ? 'No backup has been recorded.'
          : `The last backup was made on ${localTime(time)}${age}.`;
      session.output.print([known, ...backupScheduleLines(schedule)].join('\n'), {
        backup_time: time === undefined ? null : iso(time),
        due,
        command,
        ...(schedule && { backup_schedule: backupScheduleJson(schedule) }),
      });
      if (due && command !== '') session.output.note(`To back up now: ${printable(command)}`);
    }),
  );
}
