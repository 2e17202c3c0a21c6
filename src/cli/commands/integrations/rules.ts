import { Option, type Command } from 'commander';
import type { AlertRule, AlertRules } from '../../../client/integrations/integration-client.js';
import { usesWorkingHours } from '../../../client/integrations/integration-facts.js';
import type { WeeklyWindow } from '../../../model/content/on-call.js';
import { zoneArgument } from '../../arguments/doubts.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { integrationJson, previewJson } from '../../json/integration-json.js';
import { examples } from '../../session/command.js';
import { restrictions } from '../on-call/layer-options.js';
import { integrationCommand, withIntegration } from './integration-argument.js';
import { previewTable, printableTable, ruleRows } from './integration-lines.js';
import { parseRule, ruleHelp } from './rule-text.js';

type RulesOptions = {
  readonly rule?: readonly AlertRule[];
  readonly clearRules?: boolean;
  readonly workingHours?: readonly WeeklyWindow[];
  readonly timeZone?: string;
  readonly dryRun?: boolean;
};

export function addRulesCommand(parent: Command): void {
  integrationCommand(parent, 'rules')
    .description('show or replace the rules that decide which alerts page')
    .option(
      '--rule <rule>',
      "conditions and an action, such as 'warning env=staging post'; repeat this option for each rule",
      appendRule,
    )
    .addOption(new Option('--clear-rules', 'remove all rules').conflicts('rule'))
    .option(
      '--working-hours <hours>',
      "office-hours, or a window such as 'mon-fri 08:00-18:00'; repeat this option for several",
      restrictions,
    )
    .option(
      '--time-zone <zone>',
      "the time zone of the working hours (default: this computer's)",
      zoneArgument,
    )
    .option('--dry-run', 'show what the rules would have done with recent alerts, without saving them')
    .addHelpText('after', ruleHelp)
    .addHelpText(
      'after',
      examples(
        "holdfast integration rules '#ops' prometheus",
        "holdfast integration rules '#ops' prometheus --rule 'env=staging post' --rule 'warning wait:5m' --dry-run",
        "holdfast integration rules '#ops' prometheus --rule 'info wait:working-hours' --working-hours office-hours",
      ),
    )
    .action(
      withIntegration<RulesOptions>(async ({ session: { output }, integrations, integration }, options) => {
        const rules = changedRules(integration.rules, options);
        if (!options.dryRun) {
          const saved = rules ? await integrations.update(integration, { rules }) : integration;
          output.print(printableTable(ruleRows(saved.rules, saved.paging)), integrationJson(saved));
          return;
        }
        const alerts = await integrations.preview(integration, rules);
        const draft = { ...integration, ...(rules && { rules }) };
        const tables = [printableTable(ruleRows(draft.rules, draft.paging))];
        if (alerts.length > 0) tables.push(previewTable(alerts));
        output.print(tables.join('\n\n'), { ...integrationJson(draft), preview: alerts.map(previewJson) });
        output.note(
          `${alerts.length === 0 ? 'There are no recent alerts to preview. ' : ''}Nothing was saved.`,
        );
      }),
    );
}

function appendRule(text: string, earlier: readonly AlertRule[] = []): readonly AlertRule[] {
  return [...earlier, parseRule(text)];
}

/** Undefined if the options change nothing. */
function changedRules(saved: AlertRules, options: RulesOptions): AlertRules | undefined {
  const { rule, clearRules, workingHours, timeZone } = options;
  if ((rule ?? clearRules ?? workingHours ?? timeZone) === undefined) return undefined;
  const isFirstHours = workingHours !== undefined && saved.workingHours.length === 0 && saved.timeZone === '';
  const wanted = {
    rules: clearRules ? [] : (rule ?? saved.rules),
    workingHours: workingHours ?? saved.workingHours,
    timeZone: timeZone ?? (isFirstHours ? Intl.DateTimeFormat().resolvedOptions().timeZone : saved.timeZone),
  };
  if (wanted.workingHours.length === 0 && wanted.rules.some(usesWorkingHours))
    throw new CliError(
      exitStatus.usage,
      "A rule refers to working hours. Add them, for example with --working-hours 'mon-fri 09:00-17:00'.",
    );
  return wanted;
}
