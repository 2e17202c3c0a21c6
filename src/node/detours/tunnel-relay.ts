import type { Socket } from 'node:net';
import { AddressRules } from '../../adapters/outbound-http/address-rules.js';
import { dialDirectly, type Destination } from '../../adapters/outbound-http/dial.js';
import { serviceOf } from '../../adapters/outbound-http/ways.js';
import {
  TunnelRequestSchema,
  TunnelResponseSchema,
  type TunnelRequest,
} from '../../api/holdfast/internal/v1/node_pb.js';
import type { Config } from '../../config/config.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { DuplexHandler } from '../../rpc/route.js';

/** Milliseconds. */
const connectTimeout = 5_000;
/** A tunnel has no flow control, so it ends beyond this many waiting bytes, or after this many from the destination. */
const maxTunnelBytes = 16 * 2 ** 20;

export type RelayConfig = Pick<Config, 'paging' | 'push' | 'bots' | 'heartbeatUrl' | 'alertWebhook'>;

/** Opens connections for other nodes, but only those that this node would also open for itself. */
export class TunnelRelay {
  /** By host and port: whether it is a mail server. */
  private readonly configured = new Map<string, boolean>();
  private readonly rules: Readonly<Record<string, AddressRules | undefined>>;

  constructor({ paging, push, bots, heartbeatUrl, alertWebhook }: RelayConfig) {
    const providers = [paging?.ntfy, paging?.pushover, paging?.twilio];
    for (const url of [...providers.map((one) => one?.url), heartbeatUrl, alertWebhook])
      if (url !== undefined) this.allow(serviceOf(url));
    this.rules = {
      push: push && new AddressRules(push.allowed),
      bots: bots?.outgoing === false ? undefined : new AddressRules(bots?.allowed ?? []),
    };
  }

  /** For the mail server and the paging providers, which an owner can change while the node runs. */
  allow({ host, port, isMail = false }: Destination): void {
    this.configured.set(`${host} ${port}`, isMail);
  }

  /** Throws if the destination is not allowed, or can't be reached. */
  async connect(destination: Destination, signal: AbortSignal): Promise<Socket> {
    const { host, port, guard } = destination;
    const isMail = guard ? false : this.configured.get(`${host} ${port}`);
    if (isMail === undefined) throw new Error('the destination is not configured');
    return dialDirectly({ host, port, guard, isMail }, guard && this.rules[guard.name], signal);
  }

  /** The handler of one stream. */
  serve(answer: (bytes: Buffer) => void): DuplexHandler {
    const ending = new AbortController();
    const timer = setTimeout(() => close(), connectTimeout);
    let socket: Socket | undefined;
    let isBegun = false;
    const close = (): void => {
      if (ending.signal.aborted) return;
      ending.abort();
      clearTimeout(timer);
      socket?.destroy();
      answer(encodeBinary(TunnelResponseSchema, { closed: true }));
    };
    const open = async (request: TunnelRequest): Promise<void> => {
      const opened = await this.connect(destinationOf(request), ending.signal);
      socket = opened;
      clearTimeout(timer);
      if (ending.signal.aborted) opened.destroy();
      answer(encodeBinary(TunnelResponseSchema, {}));
      opened.on('close', close).on('data', (data: Buffer) => {
        if (opened.bytesRead > maxTunnelBytes) close();
        else answer(encodeBinary(TunnelResponseSchema, { data }));
      });
    };
    const take = (bytes: Buffer): void => {
      const request = decodeBinary(TunnelRequestSchema, bytes);
      if (!isBegun) open(request).catch(close);
      else if (socket && socket.writableLength <= maxTunnelBytes) socket.write(request.data);
      else close();
      isBegun = true;
    };
    return { take, leave: close, close, finish: async () => Promise.resolve() };
  }
}

function destinationOf({ host, port, guard, protocol }: TunnelRequest): Destination {
  return { host, port, guard: guard === 'push' || guard === 'bots' ? { name: guard, protocol } : undefined };
}
