import { AccountService } from '../../api/holdfast/v1/account_pb.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { unary } from './service-client.js';

/**
 * Time limit for one part, in milliseconds. A part can take long if the user has written little in long
 * conversations.
 */
export const partDeadline = 15_000;

type Part = { readonly text: string; readonly nextPageToken: string };

/**
 * Yields the text of a file with everything that the service stores about the user (docs/api/account-file.md), in
 * parts.
 */
export function ownAccountFile(
  client: ExtensibleClient,
  options: RequestOptions = {},
): AsyncGenerator<string> {
  const rules = { deadline: partDeadline, ...options };
  return partsOf((pageToken) =>
    client.extend((failover) =>
      failover.repeat(unary(AccountService.method.exportAccount, { pageToken }), rules),
    ),
  );
}

export async function* partsOf(read: (pageToken: string) => Promise<Part>): AsyncGenerator<string> {
  let token = '';
  do {
    const { text, nextPageToken } = await read(token);
    yield text;
    token = nextPageToken;
  } while (token !== '');
}
