import {
  NodeService,
  type Piece as ApiPiece,
  type ShareLiveRequest,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { LiveShare } from '../../chat/presence/live-signals.js';
import { asRefusal } from '../../features/messaging/files/blob-errors.js';
import { BlobError, type Chunk } from '../../storage/blobs/blob-store.js';
import { clusterNode, policy, runningNode } from '../../rpc/auth/policies.js';
import { requireNode } from '../../rpc/auth/require-node.js';
import { apiReadiness } from '../dns/ask-readiness.js';
import { answerReadiness } from '../dns/readiness-links.js';
import { ForwardingHandler } from '../forwarding/forwarding-handler.js';
import { acceptLive } from '../peers/live-links.js';
import { dataBytes } from '../../rpc/codec/data-bytes.js';
import { conditionKey } from '../conditions/conditions.js';
import { generatorStream } from '../../rpc/generator-stream.js';
import type { Policy } from '../../rpc/policy.js';
import type { RequestContext } from '../../rpc/request-context.js';
import { duplex, stream, unary, type Routes } from '../../rpc/route.js';
import type { LocalChunks } from '../status/cluster.js';
import type { NodeServer } from './node-server.js';

const { method } = NodeService;

/** A policy that needs the full view of the node. */
function nodePolicy<Who>(
  identify: (call: RequestContext<object, NodeServer>) => Who | Promise<Who>,
): Policy<Who> {
  return policy(clusterNode, (call) => identify(call as RequestContext<object, NodeServer>));
}

/**
 * Without a majority, `backup` and `recover` collect chunks with nothing but a node's folder. They read the bucket
 * themselves, so a stolen folder gets no access to it here.
 */
const chunkReader = nodePolicy(async (call): Promise<'readHere' | 'readFromDisk'> => {
  requireNode(call);
  if (await call.server.cluster.peerAccess?.mayUseData(call)) return 'readHere';
  if ((await call.server.cluster.node()).health === NodeHealth.NO_QUORUM) return 'readFromDisk';
  throw new ChatError('TOKEN_MALFORMED');
});

/** An old copy of a folder has old secrets, and is the one that has to hear the witnesses. */
const nodeOrOldCopy = nodePolicy((call): 'member' | 'listener' => {
  const access = call.misdirected ? undefined : call.server.cluster.peerAccess;
  if (access?.hasMemberKey(call)) return 'member';
  if (access?.hasRetiredSecret(call)) return 'listener';
  requireNode(call);
  return 'member';
});

export const coreNodeRoutes: Routes<object, NodeServer> = [
  unary(method.getNode, 'read', clusterNode, async (call, { probe, logEnd, readiness, stopping }) => {
    if (stopping && call.sender !== undefined) call.server.cluster.noteStopped?.(call.sender);
    if (readiness) {
      const { identity, readiness: own = 'waiting' } = call.server.cluster;
      return { node: { id: identity?.nodeId ?? '' }, readiness: apiReadiness[own] };
    }
    if (!probe) {
      const node = await call.server.cluster.node();
      const end =
        logEnd && node.health !== NodeHealth.HEALTHY
          ? await call.server.cluster.ownCopy?.logEnd()
          : undefined;
      return { node, ...(end && { logEnd: { ...end, term: BigInt(end.term), index: BigInt(end.index) } }) };
    }
    const { cachedNode, clock, settingDigests, conditions, reports } = call.server.cluster;
    const { availableSince, refusedSince } = reports.monitors?.() ?? {};
    return {
      node: cachedNode ?? {},
      announced: conditions.announced.map(conditionKey),
      ...(settingDigests && { settings: settingDigests }),
      monitors: {
        ...(availableSince !== undefined && { availableSince }),
        ...(refusedSince !== undefined && { refusedSince }),
      },
      clock: {
        wallTime: clock.machine.wall(),
        ...(clock.anchored && { serviceTime: clock.now() }),
        confirmed: clock.confirmedNow() !== undefined,
      },
    };
  }),

  duplex(method.askReadiness, { ...clusterNode, openEnded: true }, ({ server: { cluster } }, answer) =>
    answerReadiness(() => cluster.readiness ?? 'waiting', answer),
  ),

  unary(method.shareLive, 'read', runningNode, (call, request) => {
    call.chat.live.receive(decodeShare(request));
    return {};
  }),

  duplex(method.streamLive, { ...runningNode, openEnded: true }, ({ chat }, answer) =>
    acceptLive((request) => chat.live.receive(decodeShare(request)), answer),
  ),

  duplex(method.commit, { ...runningNode, openEnded: true }, (call, answer, { commitSecret }) => {
    const { forwardingTarget } = call.server.cluster;
    if (!forwardingTarget) throw new ChatError('STORE_UNAVAILABLE');
    return new ForwardingHandler(forwardingTarget, commitSecret, answer);
  }),

  duplex(method.tunnel, { ...runningNode, openEnded: true }, ({ server: { cluster } }, answer) => {
    if (!cluster.detours) throw new ChatError('METHOD_UNKNOWN');
    return cluster.detours.relay.serve(answer);
  }),

  unary(method.checkRows, 'read', runningNode, async ({ server: { cluster } }, request) => {
    if (!cluster.rowCopies) throw new ChatError('STORE_UNAVAILABLE');
    return cluster.rowCopies.respond(request);
  }),

  unary(method.takePiece, 'long', runningNode, async (call, request) => {
    const taking = localChunks(call).take(decodeChunk(request.piece), request.holder);
    await taking.catch((error: unknown) => {
      throw asRefusal(error);
    });
    return {};
  }),

  stream(
    method.readPiece,
    chunkReader,
    (call, { piece, from, to }, source) => {
      const bytes = localChunks(call)[source](decodeChunk(piece), from, to);
      return { items: generatorStream(orNotFound(bytes)) };
    },
    (data: Uint8Array) => ({ data }),
    dataBytes,
  ),

  unary(method.removePieces, 'long', runningNode, async (call, request) => {
    await localChunks(call).removeHere(request.names);
    return {};
  }),

  unary(method.getCandidacy, 'read', clusterNode, async (call) => {
    return (await call.server.cluster.leadership?.candidacy()) ?? {};
  }),

  unary(method.campaign, 'long', runningNode, async ({ server: { cluster } }, { leaderId }) => ({
    replaced: (await cluster.leadership?.campaign((member) => member.leaderId === leaderId)) ?? false,
  })),

  unary(method.stayAside, 'long', runningNode, async ({ server }, { seconds }) => {
    const { leadership, identity } = server.cluster;
    return (identity && (await leadership?.stepDown(identity.nodeId, seconds))) ?? {};
  }),

  unary(method.probeRaftPort, 'long', clusterNode, async (call, request) => {
    const reachable = await call.server.cluster.leadership?.probeRaftPort(request.nodeId, request.timeout);
    return reachable === undefined ? {} : { reachable };
  }),

  unary(method.witness, 'read', nodeOrOldCopy, async (call, { testimony }, caller) => {
    const { witnesses } = call.server.cluster;
    if (witnesses?.isPreparing) return { preparing: true };
    if (caller === 'listener') return { testimony: witnesses?.testify(call.sender) ?? '' };
    const isProven = async () => (await call.server.cluster.peerAccess?.mayUseData(call)) === true;
    return { testimony: (await witnesses?.respond(call.sender, testimony, isProven)) ?? '' };
  }),
];

/** The chunks of files that this node shares with the others. Throws STORE_UNAVAILABLE on a single server. */
function localChunks(call: RequestContext<object, NodeServer>): LocalChunks {
  const chunks = call.server.cluster.localChunks;
  if (!chunks) throw new ChatError('STORE_UNAVAILABLE');
  return chunks;
}

function decodeChunk(piece: ApiPiece | undefined): Chunk {
  const { name = '', size = 0, hashes = new Uint8Array() } = piece ?? {};
  return { name, size, hashes };
}

/** A node that was away has not fetched every piece yet, which is no error for its log. Its own reconciler reports damage. */
async function* orNotFound(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, undefined> {
  try {
    yield* bytes;
  } catch (cause) {
    const isMissing = cause instanceof BlobError && cause.code === 'MISSING';
    throw isMissing ? new ChatError('FILE_NOT_FOUND', { cause }) : cause;
  }
}

function decodeShare(request: ShareLiveRequest): LiveShare {
  const typing = request.typing.map(({ conversationId, accountId, username, threadSeq }) => ({
    conversationId,
    accountId,
    username,
    ...(threadSeq > 0n && { threadSeq: Number(threadSeq) }),
  }));
  const signals = request.calls.map(({ conversationId, accountId, username, toAccountId, content }) => ({
    conversationId,
    accountId,
    username,
    toAccountId,
    content,
  }));
  return { present: request.present, typing, signals };
}
