import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import type { CheckedFinding, Level } from '../../../operations/doctor/finding.js';
import type { GlobalOptions } from '../../arguments/global-options.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { withManualPaths } from '../../errors/manual-paths.js';
import { Output } from '../../output/output.js';
import { withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { examples } from '../../session/command.js';

type Options = ServerOptions & { readonly strict?: boolean };

/** Milliseconds for each probe. */
const timeout = 5_000;

export function addDoctorCommand(program: Command): void {
  withServerOptions(program.command('doctor'))
    .description('check the server on this machine for problems, and suggest fixes')
    .option('--strict', 'also exit with status 1 if there are warnings')
    .addHelpText(
      'after',
      `
The most likely cause of a problem comes first. This command changes nothing,
and also works while the server is stopped. It exits with status 0 if there are
no errors, 1 if there are errors, and 2 if the configuration is invalid.
` + examples('holdfast doctor', 'holdfast --json doctor --config config.json'),
    )
    .action(async ({ config, nodeId, strict = false }: Options, command: Command) => {
      const globals = command.optsWithGlobals<GlobalOptions>();
      if (globals.server !== undefined)
        throw new CliError(
          exitStatus.usage,
          "The doctor command does not support --server. Run it on the server's machine.",
        );
      const { diagnose } = await import('../../../operations/doctor/doctor.js');
      const findings = await diagnose({ configPath: config, nodeId, env: process.env }, timeout);
      const count = (level: Level): number => findings.filter((one) => one.level === level).length;
      const [errors, warnings, skipped] = [count('error'), count('warning'), count('skipped')];
      const ok = errors === 0 && !(strict && warnings > 0);
      const summary = `Errors: ${errors}. Warnings: ${warnings}. Skipped: ${skipped}.`;
      new Output(globals).print([...findings.flatMap(linesOf), '', summary].join('\n'), {
        ok,
        errors,
        warnings,
        skipped,
        findings: findings.map(({ check, level, code, message, advice = null, causedBy = null }) => ({
          check,
          level,
          code,
          message,
          advice,
          caused_by: causedBy,
        })),
      });
      const isInvalid = findings.some(({ code }) => code === 'CONFIG_INVALID');
      if (!ok) process.exitCode = isInvalid ? exitStatus.usage : exitStatus.refused;
    });
}

function linesOf({ level, check, message, advice }: CheckedFinding): string[] {
  const head = (advice === undefined ? level : level.toUpperCase()).padEnd(9) + check.padEnd(15);
  return [
    head + printable(withManualPaths(message)),
    ...(advice === undefined ? [] : [`${' '.repeat(head.length)}→ ${printable(withManualPaths(advice))}`]),
  ];
}
