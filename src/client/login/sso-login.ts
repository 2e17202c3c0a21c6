import type { ChatClient, DeviceInfo, Login } from '../chat-client.js';
import { SignInClient, type SignInWay } from './sign-in-client.js';

/** Milliseconds between questions whether the person is done. */
const pause = 2_000;

/** What a person needs to sign a program in with any browser. */
export type ShownCode = { readonly url: string; readonly code: string; readonly urlWithCode: string };

export type SsoLoginRequest = {
  readonly provider: string;
  readonly device: DeviceInfo;
  /** For somebody who is new; '': what the provider suggests. */
  readonly username: string;
  readonly show: (code: ShownCode) => void;
  readonly signal?: AbortSignal;
};

/** The username that a new person would get is taken. */
export class NameTaken extends Error {
  override readonly name = 'NameTaken';

  constructor(readonly username: string) {
    const why = username === '' ? '' : ` The username ${username} is already taken.`;
    super(`Choose a username for your new account.${why}`);
  }
}

/**
 * Signs a program in through a provider, with the help of any browser: shows a code, and waits until the person is done
 * there. Throws ClientError, NameTaken, or the signal's reason.
 */
export async function logInWithSso(client: ChatClient, request: SsoLoginRequest): Promise<Login> {
  const { provider, device, username, show, signal } = request;
  const calls = SignInClient.of(client);
  const options = signal ? { signal } : {};
  const begun = await calls.begin({ provider, deviceName: device.deviceName, pageOrigin: '' }, options);
  show({ url: begun.url, code: begun.typedCode, urlWithCode: begun.urlWithCode });
  for (;;) {
    const result = await calls.finish({ ticket: begun.ticket, code: '' }, device, { username }, options);
    if (result.state === 'done') return result;
    if (result.state === 'taken') throw new NameTaken(result.username);
    await client.clock.wait(pause, signal);
    signal?.throwIfAborted();
  }
}

/** The provider that a person means: by its id or name, or by the beginning of one. */
export function findWay(ways: readonly SignInWay[], typed: string): SignInWay | undefined {
  const wanted = typed.toLowerCase();
  const names = ({ id, name }: SignInWay) => [id, name.toLowerCase()];
  const exact = ways.find((way) => names(way).includes(wanted));
  const near = ways.filter((way) => names(way).some((name) => name.startsWith(wanted)));
  return exact ?? (near.length === 1 ? near[0] : undefined);
}
