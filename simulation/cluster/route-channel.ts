import { fromBinary, toJsonString, type DescMessage } from '@bufbuild/protobuf';
import { Code } from '@connectrpc/connect';
import type { Channel, EncodedCall, Failure } from '../../robustness/clients/transports/channel.js';
import { decodeBinary, encodeBinary } from '../../src/platform/protobuf/binary.js';
import { operatorRoutes, routes } from '../../src/server/routes.js';
import { Refusal } from '../../src/rpc/refusal.js';
import { RequestContext } from '../../src/rpc/request-context.js';
import type { Route } from '../../src/rpc/route.js';
import { world } from '../world/world.js';
import { pipeTo } from './forwarding.js';
import type { SimulatedCluster } from './simulated-cluster.js';
import type { SimulatedNode } from './simulated-node.js';

export type RouteFailure = Failure & { readonly refusal?: Refusal };

export const clientAddress = '192.0.2.1';

const byName = new Map(
  [...routes, ...operatorRoutes].map((route) => [
    `${route.method.parent.typeName}/${route.method.name}`,
    route,
  ]),
);

/** A connection to a node's routes, with Protobuf, policies, deadlines and refusals, but without HTTP. */
export class RouteChannel implements Channel {
  private connection:
    | { readonly node: SimulatedNode; readonly there: (arrive: () => void) => void }
    | undefined;

  /** `client`: for the trace. The client `operator` uses the socket in the data folder. */
  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly index: number,
    private readonly client: string,
  ) {}

  async ready(): Promise<boolean> {
    if (this.cluster.node(this.index).state === 'dead') await world.sleep(50);
    return this.cluster.node(this.index).state !== 'dead';
  }

  start(call: EncodedCall): () => void {
    const { environment } = this.cluster;
    const node = this.cluster.node(this.index);
    const route = byName.get(call.method);
    if (!route) throw new TypeError(`there is no route ${call.method}`);
    if (this.connection?.node !== node) this.connection = { node, there: pipeTo(environment, node) };
    const [{ there }, back] = [this.connection, pipeTo(environment, world.outside)];
    const gone = route.kind === 'stream' ? new AbortController() : undefined;
    const { name, input, output } = route.method;
    const { trace } = environment;
    const rank = /^(Get|List|Ping|Subscribe)/.test(name) ? 'detail' : 'step';
    const label = `${this.client} ${name} @${node.name}`;
    const reset = (): void => back(() => end({ code: Code.Unavailable, reason: '' }));
    const timer =
      call.deadline === undefined
        ? undefined
        : setTimeout(() => end({ code: Code.DeadlineExceeded, reason: '' }), call.deadline);
    const end = (failure?: RouteFailure): void => {
      if (!node.onCrash.delete(reset)) return;
      clearTimeout(timer);
      if (gone) there(() => gone.abort());
      if (failure) trace?.add(rank, `< ${label}: ${failure.reason || Code[failure.code]}`);
      call.onEnd(failure);
    };
    const reply = (body: Uint8Array): void =>
      back(() => {
        if (!node.onCrash.has(reset)) return;
        trace?.add('detail', `< ${label} ${jsonOf(output, body)}`);
        call.onBody(body);
        if (!gone) end();
      });
    const refuse = (error: unknown): void => {
      const refusal = Refusal.from(error);
      const { reason } = refusal.error;
      if (reason === 'INTERNAL') environment.report(`G10: ${name} fails with INTERNAL`, error);
      back(() => end({ code: refusal.code, reason, refusal }));
    };
    environment.requestCount += 1;
    trace?.add(rank, `> ${label} ${jsonOf(input, call.body)}`);
    node.onCrash.add(reset);
    if (node.state === 'dead') back(() => end({ code: Code.Unavailable, reason: 'NOT_CONNECTED' }));
    const operator = this.client === 'operator' ? 'root' : undefined;
    const authorization = call.token === '' ? undefined : `Bearer ${call.token}`;
    const context = new RequestContext(node, authorization, gone?.signal, () => clientAddress, operator);
    // The people of a story sign up without invitations.
    context.isLocal = () => true;
    there(() => void serve(route, context, call.body, reply).then(gone && (() => back(end)), refuse));
    return () => end({ code: Code.Canceled, reason: '' });
  }

  close(): void {
    this.connection = undefined;
  }
}

async function serve(
  route: Route,
  context: RequestContext,
  body: Uint8Array,
  reply: (body: Uint8Array) => void,
): Promise<void> {
  const request = decodeBinary(route.method.input, body);
  if (route.kind === 'unary') {
    reply(encodeBinary(route.method.output, await route.handle(context, request)));
    return;
  }
  if (route.kind !== 'stream') throw new TypeError(`${route.method.name} is not simulated`);
  const { items, onEnd } = await route.open(context, request);
  try {
    for await (const item of items) reply(route.toBytes(item));
  } finally {
    onEnd?.();
  }
}

/** With shortened IDs. */
function jsonOf(schema: DescMessage, body: Uint8Array): string {
  return toJsonString(schema, fromBinary(schema, body))
    .replaceAll(/([\w.-]{6})[\w.-]{16,}/g, '$1…')
    .replaceAll('"', '');
}
