import { PeerAccess } from '../../../src/node/peers/peer-access.js';

/** Admits the member `n1` if it shows this secret. `commitSecret`: undefined while the node starts. */
export function accessWith(
  secret: string,
  commitSecret: () => string | undefined = () => 'what they never show',
): PeerAccess {
  const secrets = {
    retired: [],
    get accepted() {
      const known = commitSecret();
      return known === undefined ? [] : [{ secret, commitSecret: known }];
    },
  };
  return new PeerAccess({
    managed: false,
    secrets,
    directory: new Map(),
    tokens: undefined,
    members: () => [{ name: 'n1' }],
    onUnknown: () => undefined,
  });
}
