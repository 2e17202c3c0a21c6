import { Option, type Command } from 'commander';
import { typedList } from '../../../client/input/typed-list.js';
import { noJsonFields, type JsonFields } from '../../../client/integrations/integration-client.js';
import { integrationJson } from '../../json/integration-json.js';
import { shortened } from '../../output/lines.js';
import { examples } from '../../session/command.js';
import { integrationCommand, withIntegration } from './integration-argument.js';
import { fieldRows, printableTable } from './integration-lines.js';

type FieldsOptions = Partial<Omit<JsonFields, 'resolvedValues'>> & {
  readonly resolved?: readonly string[];
  readonly clear?: boolean;
};

const settings = ['title', 'key', 'state', 'resolved', 'severity'] as const;

export function addFieldsCommand(parent: Command): void {
  integrationCommand(parent, 'fields')
    .description('show the latest plain JSON request, or choose which of its fields describe an alert')
    .option('--title <path>', "the field with the alert's title, such as check.name")
    .option('--key <path>', 'the field that identifies the alert (default: the title)')
    .option('--state <path>', 'the field that says whether the alert is firing')
    .option('--resolved <values>', 'the states that resolve the alert, such as ok,up', typedList)
    .option('--severity <path>', "the field with the alert's severity")
    .addOption(new Option('--clear', 'remove all choices').conflicts([...settings]))
    .addHelpText(
      'after',
      examples(
        "holdfast integration fields '#ops' checks",
        "holdfast integration fields '#ops' checks --title check.name --state status --resolved ok,up",
      ),
    )
    .action(
      withIntegration<FieldsOptions>(async ({ session: { output }, integrations, integration }, options) => {
        const jsonFields = changedFields(integration.jsonFields, options);
        const saved = jsonFields ? await integrations.update(integration, { jsonFields }) : integration;
        const { fields } = await integrations.getJsonExample(saved);
        const tables = [printableTable(fieldRows(saved.jsonFields)) || 'No fields are chosen.'];
        const example = fields.map(({ name, value }) => [name, shortened(value, 80)]);
        if (fields.length > 0) tables.push(printableTable([['PATH', 'LATEST VALUE'], ...example]));
        output.print(tables.join('\n\n'), { ...integrationJson(saved), example: fields });
        if (fields.length === 0)
          output.note("To see a tool's fields, have it send a JSON request to the URL.");
      }),
    );
}

/** Undefined if the options change nothing. An empty path removes a choice. */
function changedFields(saved: JsonFields, options: FieldsOptions): JsonFields | undefined {
  if (options.clear) return noJsonFields;
  if (settings.every((name) => options[name] === undefined)) return undefined;
  const { title = saved.title, key = saved.key, state = saved.state, severity = saved.severity } = options;
  const resolvedValues = options.resolved ?? (state === '' ? [] : saved.resolvedValues);
  return { title, key, state, resolvedValues, severity };
}
