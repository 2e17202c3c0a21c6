import { renderUnicodeCompact } from 'uqr';
import type { CodeSetup } from '../../client/rpc/security-client.js';
import type { Output } from '../output/output.js';

/** Shows what an authenticator app needs: on standard error, because it is a question and not the result. */
export function showCodeSetup(output: Output, { secret, link }: CodeSetup): void {
  const spaced = secret.replace(/(.{4})(?!$)/g, '$1 ');
  output.note(
    [
      'Open an authenticator app on your phone, add an account, and scan this QR code:',
      '',
      // The blocks are the light parts: apps need dark on light, whatever the colours of the terminal are.
      ...renderUnicodeCompact(link, { border: 2 })
        .split('\n')
        .map((line) => `\u001B[97;40m${line}\u001B[0m`),
      '',
      `Or enter this key in the app: ${spaced}`,
    ].join('\n'),
  );
}

/** Prints new recovery codes, which nobody can show again. */
export function showRecoveryCodes(output: Output, codes: readonly string[]): void {
  output.note(
    "Save these recovery codes now, because they won't be shown again. Each one lets you sign in once without your phone:",
  );
  output.print(codes.join('\n'), { recovery_codes: codes });
}
