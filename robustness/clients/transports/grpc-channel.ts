import { fromBinary } from '@bufbuild/protobuf';
import { anyUnpack } from '@bufbuild/protobuf/wkt';
import { Client, Metadata, credentials, status, type ServiceError } from '@grpc/grpc-js';
import { ErrorInfoSchema } from '../../../src/api/google/rpc/error_details_pb.js';
import { StatusSchema } from '../../../src/api/google/rpc/status_pb.js';
import {
  exchangePath,
  type Channel,
  type EncodedCall,
  type Failure,
  type Link,
  type LinkListener,
} from './channel.js';

const options = {
  'grpc.enable_retries': 0,
  'grpc.use_local_subchannel_pool': 1,
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.min_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 500,
} as const;

/** Milliseconds to wait for a connection to a node. */
const connecting = 1_000;

const asBuffer = (bytes: Uint8Array): Buffer => Buffer.from(bytes);

/** Makes a gRPC request for each call. */
export class GrpcChannel implements Channel {
  private readonly client: Client;

  /** `address`: HOST:PORT. */
  constructor(address: string) {
    this.client = new Client(address, credentials.createInsecure(), options);
  }

  /** Whether the node can be reached now. */
  async ready(): Promise<boolean> {
    return new Promise((resolve) => {
      this.client.waitForReady(Date.now() + connecting, (error) => resolve(error === undefined));
    });
  }

  start({ method, body, token, deadline, onBody, onEnd }: EncodedCall): () => void {
    const request = [`/${method}`, asBuffer, asBuffer, body, metadataOf(token)] as const;
    if (deadline !== undefined) {
      const call = this.client.makeUnaryRequest(
        ...request,
        { deadline: Date.now() + deadline },
        (error, reply) => {
          if (reply) onBody(reply);
          onEnd(error ? failureOf(error) : undefined);
        },
      );
      return () => call.cancel();
    }
    const stream = this.client.makeServerStreamRequest(...request);
    stream.on('data', onBody).on('end', onEnd);
    stream.on('error', (error: ServiceError) => onEnd(failureOf(error)));
    return () => stream.cancel();
  }

  openLink(token: string, { onFrame, onEnd }: LinkListener): Link {
    const stream = this.client.makeBidiStreamRequest(exchangePath, asBuffer, asBuffer, metadataOf(token));
    stream.on('data', onFrame).on('end', () => onEnd({ code: status.UNAVAILABLE, reason: '' }));
    stream.on('error', (error: ServiceError) => onEnd(failureOf(error)));
    return { write: (frame) => stream.write(frame), close: () => stream.cancel() };
  }

  close(): void {
    this.client.close();
  }
}

function metadataOf(token: string): Metadata {
  const metadata = new Metadata();
  if (token !== '') metadata.set('authorization', `Bearer ${token}`);
  return metadata;
}

function failureOf(error: ServiceError): Failure {
  const [bytes] = error.metadata.get('grpc-status-details-bin');
  if (!(bytes instanceof Uint8Array)) return { code: error.code, reason: '' };
  for (const detail of fromBinary(StatusSchema, bytes).details) {
    const info = anyUnpack(detail, ErrorInfoSchema);
    if (info) return { code: error.code, reason: info.reason };
  }
  return { code: error.code, reason: '' };
}
