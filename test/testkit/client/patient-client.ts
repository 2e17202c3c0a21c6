import { Code, ConnectError } from '@connectrpc/connect';
import { login, password, type ApiClient } from './api-client.js';
import { untilAvailable } from './until-available.js';

type Call = (...args: unknown[]) => Promise<unknown>;

/**
 * A client of a cluster's node that repeats each call on Unavailable, because a busy cluster can elect a leader at any time.
 * For calls that may be made twice, and not for streams.
 */
export function patient(client: ApiClient): ApiClient {
  const repeating = (service: object) =>
    Object.fromEntries(
      Object.entries(service as Record<string, Call>).map(([name, call]) => [
        name,
        (...args: unknown[]) => untilAvailable(() => call(...args)),
      ]),
    );
  const services = Object.entries(client).map(([name, service]) => [name, repeating(service)]);
  return Object.fromEntries(services) as ApiClient;
}

/** Call options of a new account in a cluster. An attempt whose outcome was unknown may have made the account. */
export async function joinSurely(client: ApiClient, username: string) {
  const repeating = patient(client);
  await repeating.accounts.createAccount({ username, password }).catch((error: unknown) => {
    if (ConnectError.from(error).code !== Code.AlreadyExists) throw error;
  });
  return login(repeating, username);
}
