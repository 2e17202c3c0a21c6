import { CliError } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';

/** Without a majority no login can be checked, and that is when people need `status` most: adds how to get it. */
export function withStatusHint(error: unknown, program: string): unknown {
  const known = asCliError(error);
  if (known?.reason !== 'STORE_UNAVAILABLE') return error;
  const { status, message, cause, reason, details } = known;
  const hint = `The nodes may have no majority; if it is lost for good, see "${program} recover --help". On the machine of a running node, this shows which are down: ${program} status --config CONFIG.json --node-id ID`;
  return new CliError(status, message, { cause, reason, details, hint });
}
