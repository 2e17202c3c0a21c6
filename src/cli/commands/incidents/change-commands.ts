import type { Command } from 'commander';
import { namesText } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import type {
  Incident,
  IncidentSeverity,
  IncidentStatus,
} from '../../../client/incidents/incident-client.js';
import { recipientsOf } from '../../../client/incidents/page-responders.js';
import { changeTexts } from '../../../client/incidents/texts.js';
import { seconds } from '../../arguments/duration.js';
import { groupFrom } from '../../arguments/group-argument.js';
import { numberHelp, seqFrom } from '../../arguments/message-number.js';
import { withoutAt } from '../../arguments/typed-people.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { textToSend } from '../../session/text-input.js';
import {
  alertFrom,
  alertHelp,
  incidentHelp,
  lookingUp,
  noName,
  openIncident,
  repeatably,
  severityOption,
  statusOption,
  withId,
  type Repeatable,
} from './incident-arguments.js';
import { incidentJson, nameOf } from './incident-output.js';

type Changes = Repeatable & { readonly status?: IncidentStatus; readonly severity?: IncidentSeverity };
type UpdateOptions = Changes & { readonly announce?: string; readonly announcement?: string };
type SetOptions = Changes & { readonly lead?: string; readonly interval?: number };
type Removal = { readonly remove?: boolean };

const example = "'#inc-checkout-down'";

export function addChangeCommands(incident: Command): void {
  const command = (name: string, description: string, ...lines: readonly string[]): Command =>
    incident
      .command(name)
      .description(description)
      .argument('<incident>', incidentHelp)
      .addHelpText(
        'after',
        examples(...lines.map((line) => `holdfast incident ${name} ${example} ${line}`.trim())),
      );

  withAnnouncement(
    command(
      'update',
      'post an update, and optionally announce it in another channel',
      "'Rolling back to v41' --status identified",
      "'Rolling back to v41' --announce '#status'",
    ),
  )
    .argument('[text...]', 'the update; "-" or no text reads it from standard input')
    .addOption(statusOption())
    .addOption(severityOption())
    .action(
      act<UpdateOptions>(
        async (session, [name = '', ...words], options) => update(session, name, words, options),
        noName,
      ),
    );

  withId(
    command(
      'set',
      "change an incident's status, severity, lead or update interval",
      '--lead ben --interval 1h',
    ),
  )
    .addOption(statusOption())
    .addOption(severityOption())
    .option('--lead <username>', 'a member of the channel')
    .option(
      '--interval <time>',
      'remind the lead after this long without an update; 5m to 1d, or 0 for never',
      seconds,
    )
    .action(act<SetOptions>(async (session, [name = ''], options) => set(session, name, options)));

  withId(
    command(
      'page',
      'add people to an incident and page them',
      "ben dba-oncall --text 'The primary is read-only'",
    ),
  )
    .argument('<people...>', 'usernames, teams or on-call schedules')
    .option('--text <text>', 'what you need (default: a request for help, with the title)')
    .action(
      act<Repeatable & { readonly text?: string }>(async (session, [name = '', ...to], options) => {
        const { client, incidents, conversationId } = await openIncident(session, name);
        const { message, paged } = await repeatably(client, options, async (clientRequestId) => {
          const sent = await incidents.page({ conversationId, clientRequestId, to, text: options.text });
          return { message: sent, paged: await recipientsOf(client, sent, {}) };
        });
        session.output.print(`Paged ${printable(namesText(paged))}.`, { ...messageJson(message), paged });
      }),
    );

  command('attach', 'attach an alert to an incident', "'#ops:43'")
    .argument('<alert>', alertHelp)
    .option('--remove', 'detach the alert')
    .action(
      act<Removal>(async (session, [name = '', typed = ''], { remove = false }) => {
        session.hasNumbers = true;
        const { client, incidents, conversationId } = await openIncident(session, name);
        await incidents.attach(conversationId, await alertFrom(session, client, typed), { remove });
        const json = { conversation_id: conversationId, attached: !remove };
        session.output.print(`${remove ? 'Detached' : 'Attached'} the alert.`, json);
      }, noName),
    );

  command('add', "add one of the incident's messages to its timeline or follow-ups", '12', '15 --follow-up')
    .argument('<number>', numberHelp)
    .option('--follow-up', 'add it to the follow-ups instead of the timeline')
    .option('--remove', 'remove it again')
    .action(
      act<Removal & { readonly followUp?: boolean }>(async (session, [name = '', number = ''], options) => {
        const { followUp = false, remove = false } = options;
        const seq = seqFrom(number);
        const { incidents, conversationId } = await openIncident(session, name);
        await incidents.mark(conversationId, seq, followUp ? 'followUp' : 'timeline', { remove });
        const done = remove ? `Removed message ${seq} from` : `Added message ${seq} to`;
        const json = {
          conversation_id: conversationId,
          seq,
          [followUp ? 'follow_up' : 'in_timeline']: !remove,
        };
        session.output.print(`${done} the ${followUp ? 'follow-ups' : 'timeline'}.`, json);
      }),
    );

  withAnnouncement(
    command(
      'resolve',
      'resolve an incident, and stop its pages',
      '',
      "'Back to normal' --announce '#status'",
    ),
  )
    .argument('[text...]', 'a final update; "-" reads it from standard input')
    .action(
      act<UpdateOptions>(async (session, [name = '', ...words], options) => {
        const resolving = { ...options, status: 'resolved' } as const;
        if (words.length > 0) return update(session, name, words, resolving);
        if ((options.announce ?? options.announcement) === undefined) return set(session, name, resolving);
        throw new CliError(
          exitStatus.usage,
          'An announcement needs an update. Add its text after the incident.',
        );
      }, noName),
    );
}

function withAnnouncement(command: Command): Command {
  return withId(command)
    .option(
      '--announce <channel>',
      "also send the title, status and update to this channel, such as '#status'",
    )
    .option('--announcement <text>', 'announce only this text; required for a private or encrypted incident');
}

async function update(
  session: CliSession,
  name: string,
  words: readonly string[],
  options: UpdateOptions,
): Promise<void> {
  const { status, severity, announce, announcement: written } = options;
  if (written !== undefined && announce === undefined)
    throw new CliError(exitStatus.usage, '--announcement needs a channel. Add --announce CHANNEL.');
  const text = await textToSend(session, words);
  const { client, incidents, incident, conversationId } = await openIncident(session, name);
  if (announce !== undefined && !written?.trim() && incident.visibility !== 'public')
    throw new CliError(
      exitStatus.usage,
      `This incident is ${incident.visibility}, so its title and updates are never announced. Add --announcement TEXT.`,
    );
  const announcement =
    announce === undefined
      ? undefined
      : {
          conversationId: (await lookingUp(session, announce, groupFrom(client, announce))).id,
          text: written,
        };
  const changed = await repeatably(client, options, async (clientRequestId) =>
    incidents.postUpdate({ conversationId, clientRequestId, text, status, severity, announcement }),
  );
  const posted = `Posted the update${announce === undefined ? '' : `, and announced it in ${printable(announce)}`}.`;
  report(session, [posted, ...changeTexts(options).map((one) => `${one}.`)], changed);
}

async function set(session: CliSession, name: string, options: SetOptions): Promise<void> {
  const { status, severity, lead, interval } = options;
  const fields = {
    ...(status && { status }),
    ...(severity && { severity }),
    ...(lead && { lead: withoutAt(lead) }),
    ...(interval !== undefined && { updateIntervalSeconds: interval }),
  };
  if (Object.keys(fields).length === 0)
    throw new CliError(
      exitStatus.usage,
      'Nothing to change. Add --status, --severity, --lead or --interval.',
    );
  const { client, incidents, conversationId } = await openIncident(session, name);
  const changed = await repeatably(client, options, async (clientRequestId) =>
    incidents.change({ conversationId, clientRequestId, ...fields }),
  );
  report(
    session,
    changeTexts(fields).map((one) => `${printable(one)}.`),
    changed,
  );
}

function report({ output }: CliSession, sentences: readonly string[], incident: Incident): void {
  output.print(sentences.join(' '), incidentJson(incident));
  if (incident.status === 'resolved')
    output.note(
      `To start the review: ${output.commandLine(`incident review ${nameOf(incident)}`)} > review.md`,
    );
}
