import { CliError } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';

/** Without a majority no login can be checked, and that is when people need `status` most: adds how to get it. */
export function withStatusHint(error: unknown, program: string): unknown {
  const known = asCliError(error);
  if (known?.reason !== 'STORE_UNAVAILABLE') return error;
  const { status, message, cause, reason, details } = known;
  const hint = `Too many of the cluster's nodes may be down. To see which ones, run "${program} status --config CONFIG.json --node-id ID" on a node that is still up. If most nodes are permanently lost, see "${program} recover --help".`;
  return new CliError(status, message, { cause, reason, details, hint });
}
