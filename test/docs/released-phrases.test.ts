import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';

// Scripts and alerts match these phrases (docs/api/scripting.md#what-is-stable). Most appear only after a fault, so this
// test looks for them in the source.
it.each([
  ['adapters/oidc/provider-health.ts', 'a provider of sign-ins does not answer'],
  ['adapters/push/web-push.ts', 'iPhones and Safari may get no notifications'],
  ['chat/blob-replication/blob-reconciler.ts', 'all files are where they belong'],
  ['cluster/etcd-supervisor/address-check.ts', 'waits for a member that has kept its own'],
  ['cluster/etcd-supervisor/address-move.ts', 'finds no leader to tell its new address'],
  ['cluster/etcd-supervisor/address-move.ts', 'the cluster now knows '],
  ['cluster/etcd-supervisor/member.ts', 'etcd has ended ('],
  [
    'features/identity/single-sign-on/ldap/directory-reconciler.ts',
    'the directory no longer finds so many people that nobody is disabled',
  ],
  ['features/identity/single-sign-on/oidc/provider-leavers.ts', 'a provider refuses the last owner'],
  ['server/open-ldap.ts', 'the directory answers'],
  ['node/blobs/bucket-log.ts', 'the bucket works again'],
  ['operations/doctor/checks/copies.ts', 'Every node has its copies of all files.'],
  ['node/leadership/leader-placement.ts', 'leadership has moved to '],
  ['rpc/request-log.ts', 'a call failed'],
])('%s still says "%s"', async (file, phrase) => {
  const source = await readFile(new URL(`../../src/${file}`, import.meta.url), 'utf8');
  expect(source.replaceAll(/^\s*(\/\/|\/?\*).*$/gm, '')).toContain(phrase);
});
