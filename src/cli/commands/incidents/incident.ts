import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { IncidentClient, type IncidentSeverity } from '../../../client/incidents/incident-client.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { usernamesIn } from '../../arguments/typed-people.js';
import { table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { addChangeCommands } from './change-commands.js';
import {
  alertFrom,
  alertHelp,
  incidentHelp,
  noName,
  openIncident,
  repeatably,
  severityOption,
  withId,
  type Repeatable,
} from './incident-arguments.js';
import { columnsOf, detailsJson, detailsText, incidentJson, nameOf } from './incident-output.js';

type DeclareOptions = Repeatable & {
  readonly severity?: IncidentSeverity;
  readonly private?: boolean;
  readonly encrypted?: boolean;
  readonly alert?: string;
  readonly with?: string;
};

export function addIncidentCommands(program: Command): void {
  const incident = program
    .command('incident')
    .description('declare an incident, page responders, post updates and write the review')
    .addHelpText('after', examples("holdfast incident declare 'Checkout down'", 'holdfast incident list'));

  withId(incident.command('declare'))
    .description('declare an incident in a new channel, with you as its lead')
    .argument('<title...>', 'what is wrong; up to 100 characters')
    .addOption(severityOption('how bad it is (default: major)'))
    .option('--private', 'hide the incident from everyone but its members')
    .option('--encrypted', "make it private, and encrypt its messages; the title isn't encrypted")
    .option('--alert <alert>', alertHelp)
    .option('--with <usernames>', 'add these people without paging them, such as ben,cleo')
    .addHelpText(
      'after',
      examples(
        "holdfast incident declare 'Checkout down' --severity critical --alert '#ops:42'",
        "holdfast incident declare 'Security review' --encrypted --with ben,cleo",
      ),
    )
    .action(act<DeclareOptions>(declare, noName));

  withListOptions(incident.command('list'), 50)
    .description('list the incidents that you are in or can join, unresolved ones first')
    .option('--unresolved', 'leave out resolved incidents')
    .addHelpText('after', examples('holdfast incident list --unresolved'))
    .action(
      act<ListOptions & { readonly unresolved?: boolean }>(async (session, _, options) =>
        list(session, options),
      ),
    );

  incident
    .command('show')
    .description("show an incident's status, timeline and follow-ups")
    .argument('<incident>', incidentHelp)
    .addHelpText('after', examples("holdfast incident show '#inc-checkout-down'"))
    .action(
      act(async (session, [name = '']) => {
        const {
          incidents,
          incident: found,
          conversationId,
        } = await openIncident(session, name, { toRead: true });
        const entries = await incidents.timeline(conversationId);
        session.output.print(detailsText(found, entries), detailsJson(found, entries));
      }),
    );

  addChangeCommands(incident);

  incident
    .command('review')
    .description('print a review as Markdown, with the timeline, people, times and follow-ups')
    .argument('<incident>', incidentHelp)
    .addHelpText('after', examples("holdfast incident review '#inc-checkout-down' > review.md"))
    .action(
      act(async (session, [name = '']) => {
        const { reviewOf } = await import('../../../client/incidents/review.js');
        const {
          incidents,
          incident: found,
          conversationId,
        } = await openIncident(session, name, { toRead: true });
        const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
        const markdown = reviewOf(found, await incidents.timeline(conversationId), {
          timeZone,
          now: Date.now(),
        });
        session.output.print(markdown.trimEnd(), { conversation_id: conversationId, markdown });
      }),
    );
}

async function declare(
  session: CliSession,
  words: readonly string[],
  options: DeclareOptions,
): Promise<void> {
  session.hasNumbers = options.alert !== undefined;
  const { client } = await session.loggedIn();
  const declaration = {
    title: words.join(' '),
    visibility: options.encrypted ? 'encrypted' : options.private ? 'private' : 'public',
    usernames: usernamesIn([options.with ?? '']),
    ...(options.severity && { severity: options.severity }),
    ...(options.alert !== undefined && { alert: await alertFrom(session, client, options.alert) }),
  } as const;
  const { incident, existing } = await repeatably(client, options, async (clientRequestId) =>
    IncidentClient.of(client).declare({ ...declaration, clientRequestId }),
  );
  const { output } = session;
  const what = `${incident.visibility} incident "${printable(incident.title)}" in ${nameOf(incident)}`;
  const line = existing
    ? `This alert already has the ${what}. You're now a member.`
    : `Declared the ${what}.`;
  output.print(line, { ...incidentJson(incident), existing });
  if (incident.visibility !== declaration.visibility)
    output.note(
      `It is ${incident.visibility}, not ${declaration.visibility}. For a separate incident, leave out --alert.`,
    );
  else if (incident.visibility === 'encrypted')
    output.note("Its messages are encrypted, but its title isn't.");
  if (existing && declaration.usernames.length > 0)
    output.note('Nobody else was added, because --with only applies to a new incident.');
  output.note(`To get help: ${output.commandLine(`incident page ${nameOf(incident)} NAME`)}`);
}

async function list(
  session: CliSession,
  options: ListOptions & { readonly unresolved?: boolean },
): Promise<void> {
  const { unresolved } = options;
  const client = IncidentClient.of((await session.loggedIn()).client);
  const { items, nextPageToken } = await collect(partOf(options), async (page) => {
    const { incidents, ...rest } = await client.list({ unresolved, ...page });
    return { items: incidents, ...rest };
  });
  const { output } = session;
  if (session.options.json) for (const one of items) output.print('', incidentJson(one));
  else if (items.length === 0) output.note(`There are no ${unresolved ? 'unresolved ' : ''}incidents.`);
  else output.print(table(items.map(columnsOf)), {});
  output.more(`incident list${unresolved ? ' --unresolved' : ''}`, nextPageToken);
}
