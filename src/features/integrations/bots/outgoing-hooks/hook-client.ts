/** A request to the address of a hook. */
export type HookHttpRequest = {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
};

/** `status`: 0 if there was no answer, and `problem` says why. `wait`: milliseconds for which the receiver asks. */
export type HookResponse = {
  readonly status: number;
  readonly problem: string;
  readonly wait: number;
  readonly type: string;
  readonly body: string;
};

/** Sends the requests of hooks, but not into the operator's network. */
export interface HookClient {
  /** Whether an address may be called, as far as its URL tells. */
  accepts(url: string): boolean;
  /** Never throws, and never takes longer than some seconds. */
  call(request: HookHttpRequest, signal: AbortSignal): Promise<HookResponse>;
}

export const noHookClient: HookClient = {
  accepts: () => false,
  call: () =>
    Promise.resolve({
      status: 0,
      problem: 'this server does not send outgoing webhooks',
      wait: 0,
      type: '',
      body: '',
    }),
};

export function isTaken({ status }: HookResponse): boolean {
  return status >= 200 && status < 300;
}

export function problemOf({ status, problem }: HookResponse): string {
  return status === 0 ? problem : `the receiver responded with status ${status}`;
}
