import { InvalidArgumentError, Option, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import {
  IncidentClient,
  PartlyDone,
  incidentSeverities,
  incidentStatuses,
  type AlertReference,
  type Incident,
} from '../../../client/incidents/incident-client.js';
import { groupName } from '../../../client/rules/conversation-names.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { seqFrom } from '../../arguments/message-number.js';
import { findReadableTarget } from '../../arguments/readable-target.js';
import { conversationOf, findTarget } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';
import { explain } from '../../session/error-hints.js';
import type { CliSession } from '../../session/session.js';

export const incidentHelp = "the incident's channel, such as '#inc-checkout-down', its title, or id:ID";
export const alertHelp = "the alert's channel and message number, such as '#ops:42'";

export type Repeatable = { readonly id?: string };

export function severityOption(description = 'the new severity'): Option {
  return new Option('--severity <severity>', description).choices(incidentSeverities);
}

export function statusOption(): Option {
  return new Option('--status <status>', 'the new status').choices(incidentStatuses);
}

/** Adds the option that `repeatably` reads. */
export function withId(command: Command): Command {
  return command.option(
    '--id <id>',
    'a unique ID; repeating the command with it does nothing twice',
    (id) => {
      if (/^[!-~]{1,64}$/.test(id)) return id;
      throw new InvalidArgumentError('Use 1 to 64 ASCII characters without spaces.');
    },
  );
}

/** Runs an operation with its request ID. If it may be half done, the error says how to finish it. */
export async function repeatably<T>(
  client: ChatClient,
  { id = client.random.id() }: Repeatable,
  operation: (clientRequestId: string) => Promise<T>,
): Promise<T> {
  try {
    return await operation(id);
  } catch (error) {
    const known = asCliError(error);
    if (!known || !(error instanceof ClientError)) throw error;
    const isPartlyDone = error instanceof PartlyDone;
    // A page that was sent gets no further recipients.
    if (isPartlyDone ? error.cause.reason === 'INCIDENT_NOT_PAGED' : error.final || error.nothingDone)
      throw error;
    throw new CliError(known.status, known.message, {
      cause: error,
      reason: known.reason,
      hint: `To finish without doing anything twice, repeat the command with --id ${shellWord(id)}`,
      details: {
        ...known.details,
        id,
        ...(isPartlyDone && { conversation_id: error.incident?.conversationId }),
      },
    });
  }
}

export type Opened = {
  readonly client: ChatClient;
  readonly incidents: IncidentClient;
  readonly incident: Incident;
  readonly conversationId: string;
};

/** For `act`, in commands that name two conversations: `lookingUp` has added the hint for the right one. */
export const noName = (): undefined => undefined;

/** Adds the hints for this name to a lookup's error. */
export async function lookingUp<T>(session: CliSession, name: string, lookup: Promise<T>): Promise<T> {
  return lookup.catch(async (error: unknown) => {
    throw await explain(error, session, () => name);
  });
}

/** Signs in, and finds the incident that an argument names. `toRead`: the user needn't be in it. Throws ClientError or CliError. */
export async function openIncident(
  session: CliSession,
  argument: string,
  { toRead = false } = {},
): Promise<Opened> {
  const { client } = await session.loggedIn();
  const name = /^(#|id:|encrypted:)/.test(argument) ? argument : groupName({ handle: '', title: argument });
  const lookup = toRead
    ? findReadableTarget(client, name).then(({ target }) => target)
    : findTarget(client, name);
  const { conversationId = '' } = await lookingUp(session, argument, lookup);
  const incidents = IncidentClient.of(client);
  const incident = await incidents.get(conversationId);
  if (incident) return { client, incidents, incident, conversationId };
  throw new CliError(exitStatus.refused, `${printable(argument)} is not an incident. (INCIDENT_NOT_FOUND)`, {
    reason: 'INCIDENT_NOT_FOUND',
    hint: `Try: ${session.output.commandLine('incident list')}`,
  });
}

export async function alertFrom(
  session: CliSession,
  client: ChatClient,
  argument: string,
): Promise<AlertReference> {
  const [, who, number] = /^(.+):(\d+)$/.exec(argument) ?? [];
  if (who === undefined || number === undefined)
    throw new CliError(
      exitStatus.usage,
      "Name the alert by its channel and message number, such as '#ops:42'.",
      {
        hint: 'The commands "urgent list" and "read" show the numbers.',
      },
    );
  return { conversationId: await lookingUp(session, who, conversationOf(client, who)), seq: seqFrom(number) };
}
