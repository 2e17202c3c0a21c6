import { X509Certificate } from 'node:crypto';
import { isIssuedBy, keyFingerprint, signNodeKey } from '../../cluster/certs/node-certificate.js';
import type { NodeCredentials } from '../../cluster/certs/node-credentials.js';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { hostOf } from '../../transport/network/bind-address.js';
import type { NodeDirectory } from '../peers/node-directory.js';
import { trustedIn } from './authority-rotation.js';
import type { Rotation } from './authority-store.js';
import type { KeyedMember } from './node-keys.js';

export type ReissueSource = {
  readonly folder: PkiFolder;
  /** As far as this node knows, which needs no majority: the caller may be the node that it lacks. */
  readonly members: readonly KeyedMember[];
  readonly directory: Pick<NodeDirectory, 'get'>;
  readonly rotation: Rotation | undefined;
  readonly now: number;
};

/**
 * The credentials that the owner of `shown`, a certificate, should have now. Only its key counts, because anybody with an old
 * authority's key can make one. The caller need not prove that it has the key, without which the result is useless. The
 * certificate is empty unless the cluster has recorded that key for this member. Undefined if this node cannot tell.
 */
export async function reissue(
  nodeId: string,
  shown: string,
  { folder, members, directory, rotation, now }: ReissueSource,
): Promise<NodeCredentials | undefined> {
  if (members.length === 0) return undefined;
  const trusted = rotation ? trustedIn(rotation).join('') : await folder.readTrusted();
  const member = members.find(({ name }) => name === nodeId);
  const key = keyOf(shown);
  if (!member || key === undefined || keyFingerprint(key) !== directory.get(nodeId)?.key)
    return { certificate: '', trusted };
  if (member.learner) return undefined;
  if (rotation) {
    const certificate = rotation.issued[member.id];
    return certificate === undefined ? undefined : { certificate, trusted };
  }
  if (isIssuedBy(shown, trusted)) return { certificate: shown, trusted };
  const authority = await folder.readAuthority();
  if (authority?.certificate !== trusted) return undefined;
  const subject = { nodeId, host: hostOf(member.address), publicKey: key };
  return { certificate: await signNodeKey(authority, subject, now), trusted };
}

function keyOf(certificate: string): string | undefined {
  try {
    return new X509Certificate(certificate).publicKey.export({ type: 'spki', format: 'pem' }).toString();
  } catch {
    return undefined;
  }
}
