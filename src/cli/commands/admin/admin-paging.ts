import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import {
  ContactClient,
  type PagingStatus,
  type PagingUpdate,
  type ProviderState,
} from '../../../client/rpc/contact-client.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { snakeCase } from '../../json/content-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

const states: Readonly<Record<ProviderState, string>> = {
  notConfigured: 'not configured',
  ready: 'ready',
  failing: 'failing',
  rejected: 'rejects the credentials or the account',
  limited: 'daily limit reached',
};

/** Adds `paging` to `admin`. */
export function addPagingCommand(admin: Command): void {
  commandsOf(admin)(
    'paging',
    'show the state of ntfy, Pushover, SMS and calls, or change their settings',
    'paging',
    'paging --text --workspace-calls-per-day 1000',
  )
    .option('--text', 'allow message text and names to go to the providers')
    .option('--no-text', 'send the providers no message text or names')
    .option('--sms-burst <count>', 'the most texts to one person in 15 minutes', countFrom1)
    .option('--sms-per-day <count>', 'the most texts to one person in 24 hours', countFrom1)
    .option('--workspace-sms-per-day <count>', 'the most texts to everyone in 24 hours', countFrom1)
    .option('--call-burst <count>', 'the most calls to one person in 15 minutes', countFrom1)
    .option('--calls-per-day <count>', 'the most calls to one person in 24 hours', countFrom1)
    .option('--workspace-calls-per-day <count>', 'the most calls to everyone in 24 hours', countFrom1)
    .action(
      administrate<PagingUpdate & { readonly text?: boolean }>(async ({ client, session }, _, options) => {
        const contacts = ContactClient.of(client);
        const { text, config: _config, nodeId: _nodeId, ...limits } = options;
        if (text !== undefined || Object.keys(limits).length > 0)
          await contacts.updatePaging({ ...limits, withText: text });
        const status = await contacts.paging();
        session.output.print(pagingText(status), pagingJson(status));
      }),
    );
}

function pagingText({ settings, providers }: PagingStatus): string {
  const limits = (burst: number, person: number, all: number) =>
    `${burst} per person in 15 minutes, ${person} per person and ${all} in total in 24 hours`;
  const rows = providers.map(({ kind, state, peopleCount, sentCount, lastError }) => [
    kind,
    states[state],
    peopleCount === 1 ? '1 person' : `${peopleCount} people`,
    kind === 'sms' || kind === 'voice' ? `${sentCount} sent in 24 hours` : '',
    lastError ? `last error ${localTime(lastError.time)}: ${printable(lastError.text)}` : '',
  ]);
  return [
    table(rows),
    '',
    `Message text: ${settings.withText ? 'can go to the providers' : 'never goes to the providers'}`,
    `SMS limits: ${limits(settings.smsBurst, settings.smsPerDay, settings.workspaceSmsPerDay)}`,
    `Call limits: ${limits(settings.callBurst, settings.callsPerDay, settings.workspaceCallsPerDay)}`,
  ].join('\n');
}

function pagingJson({ settings, providers }: PagingStatus) {
  return {
    settings: Object.fromEntries(Object.entries(settings).map(([name, value]) => [snakeCase(name), value])),
    providers: providers.map(({ kind, state, callsBack, peopleCount, sentCount, lastError }) => ({
      kind,
      state: snakeCase(state),
      calls_back: callsBack,
      people: peopleCount,
      sent: sentCount,
      last_error: lastError ? { text: lastError.text, time: iso(lastError.time) } : null,
    })),
  };
}
