import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import type { CreatedIntegration } from '../../../client/integrations/integration-client.js';
import { groupHelp } from '../../arguments/group-argument.js';
import { integrationJson } from '../../json/integration-json.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { addFieldsCommand } from './fields.js';
import { integrationCommand, integrationsIn, withIntegration } from './integration-argument.js';
import { detailsTable, listTable } from './integration-lines.js';
import { addRulesCommand } from './rules.js';

export function addIntegrationCommands(program: Command): void {
  const parent = program
    .command('integration')
    .description('page a channel with the alerts of a monitoring tool')
    .addHelpText('after', examples("holdfast integration create '#ops' prometheus"));

  parent
    .command('create')
    .description('create an integration, and print its secret URL')
    .argument('<channel>', groupHelp)
    .argument('<name>', 'the name that its alerts are posted under')
    .addHelpText('after', examples("holdfast integration create '#ops' prometheus"))
    .action(
      act(
        async (session, [channel = '', name = '']) => {
          const { integrations, conversationId } = await integrationsIn(session, channel);
          printUrl(session, await integrations.create(conversationId, name));
          session.output.note('Every alert pages. To change that, run "holdfast integration rules".');
        },
        ([channel], _options, reason) => (reason.startsWith('GROUP_') ? channel : undefined),
      ),
    );

  parent
    .command('list')
    .description('list the integrations in the channels that you own')
    .argument('[channel]', groupHelp)
    .addHelpText('after', examples('holdfast integration list'))
    .action(
      act(async (session, [channel]) => {
        const { integrations, conversationId } = await integrationsIn(session, channel);
        const all = await integrations.list(conversationId);
        if (session.options.json) for (const one of all) session.output.print('', integrationJson(one));
        else if (all.length > 0) session.output.print(listTable(all), {});
        else session.output.note("No integrations. Only a channel's owners can see them.");
      }),
    );

  integrationCommand(parent, 'show')
    .description("show an integration's rules, and its last accepted and refused request")
    .addHelpText('after', examples("holdfast integration show '#ops' prometheus"))
    .action(
      withIntegration(({ session: { output }, integration }) => {
        output.print(detailsTable(integration), integrationJson(integration));
        if (integration.snsConfirmationUrl)
          output.note('Amazon SNS sends no alerts until you open the confirmation link.');
      }),
    );

  addRulesCommand(parent);
  addFieldsCommand(parent);

  integrationCommand(parent, 'test')
    .description('fire a test alert, which pages people like a real one')
    .addHelpText('after', examples("holdfast integration test '#ops' prometheus"))
    .action(
      withIntegration(async ({ session, integrations, integration }) => {
        const seq = await integrations.test(integration);
        session.output.print(`Sent a test alert as message ${seq}. It ends after 10 minutes.`, {
          conversation_id: integration.conversationId,
          seq,
        });
      }),
    );

  integrationCommand(parent, 'replace-url')
    .description('give an integration a new secret URL, and disable the old one')
    .addHelpText('after', examples("holdfast integration replace-url '#ops' prometheus"))
    .action(
      withIntegration(async ({ session, integrations, integration }) =>
        printUrl(session, await integrations.replaceUrl(integration)),
      ),
    );

  integrationCommand(parent, 'delete')
    .description('delete an integration, and disable its URL')
    .option('--yes', 'skip the confirmation')
    .addHelpText('after', examples("holdfast integration delete '#ops' prometheus"))
    .action(
      withIntegration<{ readonly yes?: boolean }>(async ({ session, integrations, integration }, { yes }) => {
        const shown = `the integration ${printable(integration.name)}`;
        await confirm(session, { question: `Delete ${shown}?`, effect: `This deletes ${shown}`, yes });
        await integrations.delete(integration);
        session.output.print(`Deleted ${shown}.`, { deleted: integration.id });
      }),
    );
}

/** Only the secret goes to standard output, so that scripts can take it. */
function printUrl({ output }: CliSession, { integration, urls, token }: CreatedIntegration): void {
  const [url = '', another] = urls.map((one) => printable(one));
  output.print(url, { ...integrationJson(integration), urls, token });
  output.note(
    "Enter this URL as a webhook in your monitoring tool. Keep it secret. It won't be shown again.",
  );
  const origin = url.replace(/\/hooks\/[^/]+$/, '');
  output.note(
    `Tools that send to PagerDuty can use ${origin}/v2/enqueue, and tools that send to Opsgenie can use ${origin}/ as the API URL. Their key is the part of the URL after /hooks/.`,
  );
  if (another) output.note('You can replace the host with the address of any other server in the cluster.');
}
