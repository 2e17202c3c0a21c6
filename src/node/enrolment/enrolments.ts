import type { MessageInitShape } from '@bufbuild/protobuf';
import type { EnrolRequest, EnrolledSchema } from '../../api/holdfast/internal/v1/join_pb.js';
import type { JoinAudit } from '../../features/workspace/admin/join-audit-log.js';
import { isNodePublicKey, keyFingerprint, signNodeKey } from '../../cluster/certs/node-certificate.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { formatAddress, isNodeId, nodeIdProblem, parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import { hostOf } from '../../transport/network/bind-address.js';
import { version } from '../../process/version.js';
import type { JoinContext } from './join-context.js';
import { JoinError } from './join-error.js';
import { isPending, type EnrolmentRecord, type JoinState, type TokenRecord } from './join-store.js';
import { hashSecret } from './join-token.js';
import { nonceBytes, probePort } from './port-probe.js';
import { isAcceptedSource, resolveHost } from './reachability.js';

/** Milliseconds within which an enrolled node has to start. */
const enrolmentLifetime = 7 * 86_400_000;
const maxEnrolments = 200;
const maxAddressLength = 260;
const newToken = 'Create a new one by running "holdfast node token" on a cluster node.';

/** Gives certificates to the machines that show a token. */
export class Enrolments {
  constructor(private readonly context: JoinContext) {}

  /** `source`: the caller's IP address. Throws JoinError, EtcdError and EngineError. */
  async enrol(
    request: EnrolRequest,
    source: string,
    audit: JoinAudit,
  ): Promise<MessageInitShape<typeof EnrolledSchema>> {
    const { store, now } = this.context;
    const { nodeId, address, publicKey } = request;
    const cluster = await this.validate(request, source);
    if (request.validateOnly) return cluster;
    const settings = this.context.settings();
    const { enrolment, issuer } = await store.change(async (state, issuer) => ({
      ...(await this.record(state, request)),
      issuer,
    }));
    if (!enrolment.audited) {
      await audit({ action: 'join-token.use', tokenId: enrolment.tokenId, node: `${nodeId} (${address})` });
      await store.change(({ enrolments }) => {
        for (const one of enrolments)
          if (one.key === enrolment.key && one.address === address) one.audited = true;
      });
    }
    const certificate = await signNodeKey(issuer, { nodeId, host: hostOf(address), publicKey }, now());
    return { ...cluster, certificate, authority: issuer.certificate, settings, time: now() };
  }

  /** Changes nothing. Resolves no name and opens no connection for a caller whose token is refused. */
  private async validate(
    request: EnrolRequest,
    source: string,
  ): Promise<MessageInitShape<typeof EnrolledSchema>> {
    const { store, schema, isUp, peerAddress, nodeId, etcdVersion, now } = this.context;
    const { others, replaced } = await this.record(await store.read(), request);
    if (request.schema < (await schema()))
      throw new JoinError(
        `this machine's version of Holdfast is too old for the cluster's data. Install version ${version}.`,
      );
    if (replaced && (await isUp(replaced))) throw stillRunning(replaced);
    await requireReachable(request, source);
    const members = await Promise.all(
      others
        .filter(({ name }) => name !== '')
        .map(async (one) => ({
          nodeId: one.name,
          address: one.address,
          peerAddress: peerAddress(one) ?? '',
          up: await isUp(one),
        })),
    );
    return { members, nodeId, version, etcdVersion: etcdVersion(), time: now() };
  }

  /** Checks the token and the names, and puts the enrolment into `state`. */
  private async record(
    state: JoinState,
    request: EnrolRequest,
  ): Promise<{ enrolment: EnrolmentRecord; others: ClusterMember[]; replaced?: ClusterMember | undefined }> {
    const token = authenticate(state, request.secret);
    requireWellFormed(request);
    const { nodeId, address, replace } = request;
    const key = keyFingerprint(request.publicKey);
    const members = await this.context.membership.current();
    const now = this.context.now();
    const isMember = ({ memberId }: EnrolmentRecord): boolean => members.some(({ id }) => id === memberId);
    const live = state.enrolments.filter((one) => isPending(one, now) || isMember(one));
    const earlier = live.find((one) => one.key === key);
    const isRepeated = earlier?.nodeId === nodeId && earlier.address === address;
    if (earlier && isMember(earlier)) {
      if (!isRepeated)
        throw new JoinError(`this machine is already a member, as ${earlier.nodeId} at ${earlier.address}`);
      return { enrolment: earlier, others: members.filter(({ id }) => id !== earlier.memberId) };
    }
    const replaced = replace === '' ? undefined : members.find(({ name }) => name === replace);
    const others = members.filter((member) => member !== replaced);
    // An interrupted admission may have removed the replaced member already.
    if (
      isRepeated &&
      (replace === ''
        ? earlier.replaces === undefined
        : earlier.replaces !== undefined && (!replaced || replaced.id === earlier.replaces))
    )
      return { enrolment: earlier, others, replaced };
    if (now >= token.expires) throw new JoinError(`the token has expired. ${newToken}`);
    // Anybody can name a public key, so only the same token at the same address may correct an enrolment for free.
    const isPaid = earlier?.tokenId === token.id && earlier.address === address;
    if (!isPaid && token.uses >= token.maxUses)
      throw new JoinError(`the token has no uses left. ${newToken}`);
    if (replace !== '' && !replaced)
      throw new JoinError(
        `the cluster has no node named ${replace} to replace. Run "holdfast node list" to see its nodes.`,
      );
    requireUnique(request, others);
    // The probe shows that the caller has this address now, so it supersedes an abandoned enrolment there.
    const kept = live.filter((one) => one !== earlier && (isMember(one) || !same(one.address, address)));
    const rival = kept.find((one) => same(one.nodeId, nodeId) && !(replaced && one.memberId === replaced.id));
    if (rival)
      throw new JoinError(
        `the machine at ${rival.address} is already joining as ${rival.nodeId}. Choose another node ID, or revoke token ${rival.tokenId}.`,
      );
    if (kept.length >= maxEnrolments)
      throw new JoinError('too many machines have joined but never started. Revoke their tokens.');
    if (!isPaid) token.uses += 1;
    const enrolment = {
      key,
      tokenId: token.id,
      nodeId,
      address,
      replaces: replaced?.id,
      expires: now + enrolmentLifetime,
      audited: false,
    };
    state.enrolments = [...kept, enrolment];
    return { enrolment, others, replaced };
  }
}

export function stillRunning({ name }: ClusterMember): JoinError {
  return new JoinError(`${name} is still running, so it cannot be replaced. Stop it, then join again.`);
}

function authenticate({ tokens }: JoinState, secret: Uint8Array): TokenRecord {
  // The time that a comparison of hashes takes reveals nothing about a secret.
  const hash = hashSecret(secret);
  const token = tokens.find((one) => one.hash === hash);
  if (!token) throw new JoinError(`the cluster does not recognize this token. ${newToken}`);
  if (token.revoked) throw new JoinError(`the token has been revoked. ${newToken}`);
  return token;
}

function requireWellFormed({ nodeId, address, peerPort, publicKey, replace, probe }: EnrolRequest): void {
  if (!isNodeId(nodeId)) throw new JoinError(`the name of this node ${nodeIdProblem}`);
  if (replace !== '' && !isNodeId(replace)) throw new JoinError(`the node to replace ${nodeIdProblem}`);
  const port = address.length <= maxAddressLength ? parseAddress(address)?.port : undefined;
  if (port === undefined) throw new JoinError('the address must be HOST:PORT with a port from 1 to 65535');
  if (peerPort < 1 || peerPort > 65_535 || peerPort === port)
    throw new JoinError('the peer port must be from 1 to 65535 and different from the Raft port');
  if (!isNodePublicKey(publicKey)) throw new JoinError("the node's key must be a public P-256 key");
  if (probe.length !== nonceBytes) throw new JoinError(`the probe must have ${nonceBytes} bytes`);
}

function requireUnique({ nodeId, address }: EnrolRequest, members: readonly ClusterMember[]): void {
  const named = members.find(({ name }) => same(name, nodeId));
  if (named)
    throw new JoinError(
      `the cluster already has a node named ${named.name}. Choose another node ID, or add --replace ${named.name} if that machine is gone for good.`,
    );
  const there = members.find((member) => same(member.address, address));
  if (!there) return;
  throw new JoinError(
    there.name === ''
      ? `a node at ${address} was admitted but never started. Try again in a minute, after the cluster has removed it.`
      : `${address} is already used by ${there.name}. Choose another address, or add --replace ${there.name} if that machine is gone for good.`,
  );
}

async function requireReachable({ address, peerPort, probe }: EnrolRequest, source: string): Promise<void> {
  const host = hostOf(address);
  const resolved = await resolveHost(host);
  if (resolved.length === 0)
    throw new JoinError(`the cluster cannot resolve the name ${host}. Add it to DNS, or use an IP address.`);
  if (resolved.some((one) => one === '0.0.0.0' || one === '::'))
    throw new JoinError(
      `${host} is not the address of a specific machine. Use the address that the other nodes can reach this machine at.`,
    );
  if (!isAcceptedSource(source, resolved)) {
    const shown = resolved.includes(host) ? host : `${host} (${resolved.join(', ')})`;
    throw new JoinError(
      `this machine's connections reach the cluster from ${source} instead of ${shown}, so etcd will reject them. Use the address that they come from.`,
    );
  }
  const ports = [address, formatAddress({ host, port: peerPort })];
  const problems = await Promise.all(ports.map(async (port) => probePort(port, probe)));
  const closed = ports.flatMap((port, i) => (problems[i] === undefined ? [] : `${port} (${problems[i]})`));
  if (closed.length > 0)
    throw new JoinError(
      `the cluster cannot reach this machine at ${closed.join(' and ')}. Check the address and the firewall.`,
    );
}

function same(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}
