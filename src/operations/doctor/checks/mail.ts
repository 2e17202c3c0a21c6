import { AccessTokens } from '../../../adapters/smtp/access-tokens.js';
import { TokenFile } from '../../../adapters/smtp/token-file.js';
import { formatAddress } from '../../../cluster/etcd-supervisor/peers.js';
import type { CheckContext } from '../check-context.js';
import { failure, ok, skipped, type Finding } from '../finding.js';
import { Unavailable, attempt } from '../probes/attempt.js';

/** Connects to the mail server and logs in. Sends no mail. */
export async function checkMail({ config: { mail }, folder, network }: CheckContext): Promise<Finding[]> {
  if (!mail) return [skipped('Not checked', 'the configuration file has no mail server')];
  const { Sending } = await import('../../../adapters/smtp/sending.js');
  // Mail servers delay their greeting and failed logins on purpose.
  const outcome = await attempt(2 * network.timeout, async (signal) => {
    const saved = TokenFile.readOnly(folder);
    const tokens =
      mail.oauth2 && new AccessTokens(mail.oauth2, () => performance.now(), signal, undefined, saved);
    const sending = new Sending(mail, tokens, async () => Promise.resolve());
    signal.addEventListener('abort', () => sending.stop());
    return sending.verify();
  });
  const server = formatAddress(mail);
  if (!(outcome instanceof Unavailable) && outcome.result === 'accepted')
    return [
      ok(
        `${server} accepts ${mail.user === undefined ? 'connections' : 'the credentials'}. No email was sent.`,
      ),
    ];
  const reason = outcome instanceof Unavailable ? outcome.reason : outcome.answer;
  return [
    failure(
      'MAIL_FAILING',
      `The mail server ${server} is not working (${reason}).`,
      'Check the host, port, tls and credentials under "mail", and make sure this machine can connect to that port (docs/admin/notifications.md).',
    ),
  ];
}
