import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { readFile } from 'node:fs/promises';
import { connect, type LookupFunction } from 'node:net';
import { createSecureContext } from 'node:tls';
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { z } from 'zod';
import { isOutOfDescriptors } from '../../platform/file-descriptors.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { damageSchema } from '../repair/repair-record.js';
import type { MemberStatus } from './member-status.js';
import { parseAddress, type Address, type Peers } from './peers.js';

/** PEM files for mutual TLS between the members. */
export type PeerTls = {
  readonly certFile: string;
  readonly keyFile: string;
  /** The certificate authority for the certificates of all members. */
  readonly caFile: string;
  /**
   * Whether a cluster that was created without TLS changes to it (`TlsMove`). Otherwise it is refused.
   * Default: false.
   */
  readonly fromPlainText?: boolean;
};

/** A member as its cluster knows it. */
export type PeerMember = {
  /** Hexadecimal, as in etcd's logs. */
  readonly id: string;
  /** The node id. Empty until the member has started for the first time. */
  readonly name: string;
  /** HOST:PORT. */
  readonly address: string;
  /** Where the others reach it: `http` without TLS, `https` with TLS. */
  readonly urls: readonly string[];
  readonly learner: boolean;
  /** Whether it has started and reached a quorum. */
  readonly started: boolean;
};

/** One member's view of its cluster, which may be out of date. */
export type ClusterView = { readonly clusterId: string; readonly members: readonly PeerMember[] };

/** A node that waits for others to found a new cluster. */
export type FormingNode = { readonly nodeId: string; readonly peers: Peers };

export const formingPath = '/holdfast/forming';

const damagedSchema = damageSchema.extend({
  nodeId: z.string(),
  clusterId: z.string().optional(),
  /** The member that the damaged data belongs to, if the node knows it. */
  memberId: z.string().optional(),
  /** The node has needed too many repairs, and does not want another one. */
  diskFailing: z.boolean(),
});

/** A node that waits for its repair. */
export type DamagedNode = z.infer<typeof damagedSchema>;

/** What the voter that takes on a repair tells the damaged node. */
export const repairNoticeSchema = z.object({
  /** Why the repair has to wait. */
  waiting: z.string().optional(),
  /** The new member that the node may start as. */
  learnerId: z.string().optional(),
});

export type RepairNotice = z.infer<typeof repairNoticeSchema>;

export const damagedPath = '/holdfast/damaged';

/** Options for Node's https module. */
export type PeerCertificates = { readonly cert: Buffer; readonly key: Buffer; readonly ca: Buffer };

/** How to connect to Raft ports. */
export type PeerTransport = {
  readonly scheme: 'http' | 'https';
  /**
   * Reads the certificates, which may be replaced while the node runs. Returns the last usable ones if the
   * files are unusable now.
   */
  readonly tls: (() => Promise<PeerCertificates>) | undefined;
  /** Whether to try plain text if a member does not answer with TLS. Default: never. */
  readonly plainToo?: () => boolean;
  /** Default: the system's resolver. */
  readonly lookup?: LookupFunction | undefined;
};

/** Throws the errors of reading the files. */
export async function openTransport(tls: PeerTls | undefined): Promise<PeerTransport> {
  if (!tls) return { scheme: 'http', tls: undefined };
  let good = await readCertificates(tls);
  const current = async () => {
    good = await readCertificates(tls).catch(() => good);
    return good;
  };
  return { scheme: 'https', tls: current, plainToo: () => tls.fromPlainText ?? false };
}

async function readCertificates({ certFile, keyFile, caFile }: PeerTls): Promise<PeerCertificates> {
  const [cert, key, ca] = await Promise.all([readFile(certFile), readFile(keyFile), readFile(caFile)]);
  // Throws an error if the key does not match the certificate.
  createSecureContext({ cert, key, ca });
  return { cert, key, ca };
}

const memberSchema = z.array(
  z.object({
    id: z.string().regex(/^\d+$/),
    name: z.string().default(''),
    peerURLs: z.array(z.string()),
    clientURLs: z.array(z.string()).default([]),
    isLearner: z.boolean().default(false),
  }),
);
const versionsSchema = z.object({ etcdserver: z.string(), etcdcluster: z.string() });
export type PeerVersions = z.infer<typeof versionsSchema>;
/** etcd omits fields that are 0. */
const hashSchema = z.object({ hash: z.number().default(0), compact_revision: z.number().default(0) });
/** Hashes are only comparable if their history was compacted at the same revision. */
export type PeerHash = { readonly hash: number; readonly compactRevision: number };
const formingSchema = z.object({ nodeId: z.string(), peers: z.record(z.string(), z.string()) });

/** `MsgTimeoutNow` in raft.proto of etcd-io/raft. */
const timeoutNow = 14;

/** `method`: default GET, which etcd also expects for some requests with a body. */
type Content = {
  readonly method?: 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
};

const bodyLimit = 1_048_576;

type Answer = { readonly body: string; readonly clusterId: string; readonly date: string };

/** `time`: milliseconds since 1970, rounded down to a second. */
export type PeerClock = { readonly clusterId: string; readonly time: number };

export type PeerRequestOptions = {
  /** Milliseconds to wait for an answer. */
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  /** Accepts a certificate for any host name. Only for this process's own member. Default: false. */
  readonly anyHost?: boolean;
};

/** Asks members over their Raft ports, as members ask each other. Returns undefined for every failure. */
export class PeerClient {
  constructor(private readonly transport: PeerTransport) {}

  async cluster(address: string, options: PeerRequestOptions): Promise<ClusterView | undefined> {
    const answer = await this.send(address, '/members', options);
    if (!answer) return undefined;
    // The ids are too large for JSON.parse to keep them exact.
    const parsed = parse(memberSchema, answer.body.replaceAll(/"id":(\d+)/g, '"id":"$1"'));
    if (!parsed || answer.clusterId === '') return undefined;
    const members = parsed.map(({ id, name, peerURLs, clientURLs, isLearner }) => ({
      id: BigInt(id).toString(16),
      name,
      address: addressOf(peerURLs),
      urls: peerURLs,
      learner: isLearner,
      started: name !== '' && clientURLs.length > 0,
    }));
    return { clusterId: answer.clusterId, members };
  }

  /** What the clock of the member's machine shows. */
  async clock(address: string, options: PeerRequestOptions): Promise<PeerClock | undefined> {
    const answer = await this.send(address, '/members', options);
    const time = Date.parse(answer?.date ?? '');
    return answer && !Number.isNaN(time) ? { clusterId: answer.clusterId, time } : undefined;
  }

  /** Whether a member answers at this address. */
  async answers(address: string, options: PeerRequestOptions): Promise<boolean> {
    return (await this.send(address, '/version', options))?.body.includes('etcdserver') ?? false;
  }

  /** Opens a connection to the port. Unlike a TLS handshake, that also works on a link that loses large packets. */
  async knock(address: string, deadline: number): Promise<'accepted' | 'refused' | 'silent'> {
    const target = parseAddress(address);
    if (!target) return 'refused';
    const socket = connect({ ...target, lookup: this.transport.lookup });
    try {
      await once(socket, 'connect', { signal: timeoutSignal(deadline) });
      return 'accepted';
    } catch (error) {
      // Without a free descriptor, it's this machine that refuses.
      const isRefused = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED' || isOutOfDescriptors();
      return isRefused ? 'refused' : 'silent';
    } finally {
      socket.destroy();
    }
  }

  /** The version of the etcd program at this address, and the version that its cluster has agreed on. */
  async versions(address: string, options: PeerRequestOptions): Promise<PeerVersions | undefined> {
    const answer = await this.send(address, '/version', options);
    return answer && parse(versionsSchema, answer.body);
  }

  /** A hash of the member's data at a revision that was not compacted yet. */
  async hash(address: string, revision: bigint, options: PeerRequestOptions): Promise<PeerHash | undefined> {
    const answer = await this.send(address, '/members/hashkv', options, { body: `{"revision":${revision}}` });
    const parsed = answer && parse(hashSchema, answer.body);
    return parsed && { hash: parsed.hash, compactRevision: parsed.compact_revision };
  }

  /**
   * Makes a follower stand for election now, with the Raft message that ends every handover. etcd's API offers that only
   * on the leader. The member ignores the message once `term` has ended. Returns whether it has received it.
   */
  async campaign(address: string, member: MemberStatus, options: PeerRequestOptions): Promise<boolean> {
    const { memberId, leaderId = memberId, term, clusterId, version } = member;
    const message = new BinaryWriter();
    // The first four fields of a message: type, to, from and term.
    for (const [i, value] of [timeoutNow, BigInt(`0x${memberId}`), BigInt(`0x${leaderId}`), term].entries())
      message.tag(i + 1, WireType.Varint).uint64(value);
    const headers = { 'x-etcd-cluster-id': clusterId, 'x-server-version': version };
    const content: Content = { method: 'POST', headers, body: message.finish() };
    return (await this.send(address, '/raft', options, content)) !== undefined;
  }

  /**
   * Makes a member close its streams to another one, by opening new ones in that one's name until the deadline. The other member
   * reopens them as soon as it can.
   */
  async closeStreams(
    address: string,
    member: MemberStatus,
    peerId: string,
    options: PeerRequestOptions,
  ): Promise<void> {
    const { memberId, clusterId, version } = member;
    const headers = { 'x-etcd-cluster-id': clusterId, 'x-server-version': version, 'x-raft-to': memberId };
    const paths = ['message', 'msgapp'].map((type) => `/raft/stream/${type}/${peerId}`);
    await Promise.all(paths.map(async (path) => this.send(address, path, options, { headers })));
  }

  async forming(address: string, options: PeerRequestOptions): Promise<FormingNode | undefined> {
    const answer = await this.send(address, formingPath, options);
    return answer && parse(formingSchema, answer.body);
  }

  async damaged(
    address: string,
    options: PeerRequestOptions,
    notice?: RepairNotice,
  ): Promise<DamagedNode | undefined> {
    const answer = await this.send(address, damagedPath, options, notice && { body: JSON.stringify(notice) });
    return answer && parse(damagedSchema, answer.body);
  }

  private async send(
    address: string,
    path: string,
    { deadline, signal, anyHost = false }: PeerRequestOptions,
    content: Content = {},
  ): Promise<Answer | undefined> {
    const target = parseAddress(address);
    if (!target) return undefined;
    const { lookup } = this.transport;
    const question = { ...target, ...content, path, lookup, signal: timeoutSignal(deadline, signal) };
    const tls = await this.transport.tls?.();
    const answer = await ask(question, tls, anyHost);
    return answer || !tls || !this.transport.plainToo?.() ? answer : ask(question, undefined, anyHost);
  }
}

type Question = Address &
  Content & {
    readonly path: string;
    readonly lookup: LookupFunction | undefined;
    readonly signal: AbortSignal;
  };

async function ask(
  { body: sent = '', headers: own = {}, ...question }: Question,
  tls: PeerCertificates | undefined,
  anyHost: boolean,
): Promise<Answer | undefined> {
  const headers = sent === '' ? own : { ...own, 'content-length': Buffer.byteLength(sent) };
  const options = { ...question, headers, agent: false as const };
  return new Promise((resolve) => {
    const none = () => resolve(undefined);
    const take = (response: IncomingMessage) => {
      const clusterId = String(response.headers['x-etcd-cluster-id'] ?? '');
      const { date = '' } = response.headers;
      let body = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => {
        body += chunk;
        if (body.length > bodyLimit) response.destroy();
      });
      const isOk = response.statusCode === 200 || response.statusCode === 204;
      response.on('end', () => resolve(isOk ? { body, clusterId, date } : undefined));
      response.on('close', none);
      response.on('error', none);
    };
    const request = tls
      ? httpsRequest({ ...options, ...tls, ...(anyHost && { checkServerIdentity: () => undefined }) }, take)
      : httpRequest(options, take);
    request.on('error', none);
    request.end(sent);
  });
}

/** HOST:PORT of a member's first peer URL. */
export function addressOf(urls: readonly string[]): string {
  return (urls[0] ?? '').replace(/^https?:\/\//, '').replace(/\/$/, '');
}

function parse<T>(schema: z.ZodType<T>, text: string): T | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
