import { InvalidArgumentError, type Command } from 'commander';
import { typedDate } from '../../../client/input/typed-time.js';
import { iso } from '../../json/iso-time.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

/** Adds `confirm-date` to `admin`. The date is typed, because this machine's clock may be the wrong one. */
export function addClockCommand(admin: Command): void {
  commandsOf(admin)(
    'confirm-date',
    "confirm today's date after a server's clock has jumped",
    'confirm-date 2027-03-14',
  )
    .argument('<date>', "today's date, YYYY-MM-DD", requireDate)
    .action(
      administrate(async ({ admin: client, session }, [date = '']) => {
        const { time, confirmed } = await client.confirmDate(noonOf(date));
        const outcome = confirmed
          ? 'Data that expired before this time will now be deleted.'
          : "Expired data won't be deleted until a majority of the nodes agree on the time.";
        session.output.print(`The server's time is ${iso(time)}. ${outcome}`, { time: iso(time), confirmed });
      }),
    );
}

function noonOf(date: string): number {
  return Date.parse(`${date}T12:00:00Z`);
}

function requireDate(text: string): string {
  if (typedDate(text) === undefined) throw new InvalidArgumentError("Enter today's date as YYYY-MM-DD.");
  return text;
}
