import type { Command } from 'commander';
import { unmarked } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { IntegrationClient, type Integration } from '../../../client/integrations/integration-client.js';
import { groupFrom, groupHelp } from '../../arguments/group-argument.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { act } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { shortId } from '../bots/bot-lines.js';

type Found = {
  readonly session: CliSession;
  readonly integrations: IntegrationClient;
  readonly integration: Integration;
};
type Work<Options> = (found: Found, options: Options) => Promise<void> | void;

/** Without a channel, `conversationId` is empty. */
export async function integrationsIn(
  session: CliSession,
  channel: string | undefined,
): Promise<{ readonly integrations: IntegrationClient; readonly conversationId: string }> {
  const { client } = await session.loggedIn();
  const conversationId = channel === undefined ? '' : (await groupFrom(client, channel)).id;
  return { integrations: IntegrationClient.of(client), conversationId };
}

/** Adds a subcommand whose arguments name one integration. Its action is `withIntegration`. */
export function integrationCommand(parent: Command, name: string): Command {
  return parent
    .command(name)
    .argument('<channel>', groupHelp)
    .argument('<name>', "the integration's name")
    .option('--id <id>', 'the ID from "integration list", if several integrations have this name');
}

export function withIntegration<Options extends object>(work: Work<Options>) {
  return act<Options & { readonly id?: string }>(async (session, [channel = '', name = ''], options) => {
    const { integrations, conversationId } = await integrationsIn(session, channel);
    const integration = choose(await integrations.list(conversationId), name, options.id);
    await work({ session, integrations, integration }, options);
  });
}

function choose(all: readonly Integration[], name: string, id: string | undefined): Integration {
  const named = all.filter((one) => one.name.toLowerCase() === unmarked(name).toLowerCase());
  const [found, another] = named.filter((one) => id === undefined || id === shortId(one) || id === one.id);
  if (found && !another) return found;
  const ids = named.map((one) => printable(`${shortId(one)}${one.label && ` (${one.label})`}`));
  const choices = named.length > 0 ? ids : [...new Set(all.map((one) => printable(one.name)))];
  const hint = choices.length > 0 && { hint: `Choose from: ${choices.join(', ')}` };
  if (found)
    throw new CliError(exitStatus.usage, `Several integrations are named ${printable(name)}. Add --id.`, {
      ...hint,
    });
  const wanted = named.length > 0 ? `with the ID ${id ?? ''}` : `named ${name}`;
  const message = `This channel has no integration ${printable(wanted)}. (INTEGRATION_NOT_FOUND)`;
  throw new CliError(exitStatus.refused, message, { reason: 'INTEGRATION_NOT_FOUND', ...hint });
}
