import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import {
  GetNodeRequestSchema,
  GetNodeResponseSchema,
  NodeService,
  Readiness as ApiReadiness,
} from '../../api/holdfast/internal/v1/node_pb.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { patience, roundInterval, type Readiness } from './readiness-view.js';

export const apiReadiness: Readonly<Record<Readiness, ApiReadiness>> = {
  ready: ApiReadiness.READY,
  waiting: ApiReadiness.WAITING,
  leaving: ApiReadiness.LEAVING,
};

const request = Buffer.from(
  toBinary(GetNodeRequestSchema, create(GetNodeRequestSchema, { probe: true, readiness: true })),
);

/** Milliseconds that a node has for its response. */
export const answerTime = patience.silent * roundInterval;

export function decodeReadiness(readiness: ApiReadiness): Readiness {
  if (readiness === ApiReadiness.LEAVING) return 'leaving';
  return readiness === ApiReadiness.READY ? 'ready' : 'waiting';
}

/** Throws if the node does not respond. */
export async function askReadiness(calls: Pick<NodeClient, 'ask'>, address: NodeAddress): Promise<Readiness> {
  const bytes = await calls.ask(NodeService.method.getNode, address, request, answerTime);
  return decodeReadiness(fromBinary(GetNodeResponseSchema, bytes).readiness);
}
