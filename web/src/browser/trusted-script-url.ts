type Policies = {
  createPolicy: (
    name: string,
    rules: { createScriptURL: () => string },
  ) => { createScriptURL: (url: string) => unknown };
};

/** The address of a worker, as Trusted Types require it. The page's policy allows each name once. */
export function trustedScriptUrl(name: 'service-worker' | 'syntax-worker', url: string): string {
  const { trustedTypes } = window as { trustedTypes?: Policies };
  const policy = trustedTypes?.createPolicy(name, { createScriptURL: () => url });
  return policy ? (policy.createScriptURL('') as string) : url;
}
