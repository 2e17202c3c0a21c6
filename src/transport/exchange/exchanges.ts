import { ChatError } from '../../chat/errors/chat-error.js';
import { Job } from '../../platform/jobs/job.js';
import type { MemoryHold } from '../../rpc/limits/request-memory.js';
import type { ServerContext } from '../../rpc/request-context.js';
import type { RequestLog } from '../../rpc/request-log.js';
import type { Route } from '../../rpc/route.js';
import type { CarriedRoute } from './exchange-call.js';
import { sweepInterval } from './exchange-limits.js';
import { ExchangeLogins } from './exchange-logins.js';
import type { ExchangePeer, ExchangeTransport } from './exchange-transport.js';
import { Exchange, type ExchangePort } from './exchange.js';

/** The open exchanges of one port. */
export class Exchanges implements ExchangePort {
  readonly routes: ReadonlyMap<string, CarriedRoute>;
  readonly logins: ExchangeLogins;
  private readonly all = new Set<Exchange>();
  /** One timer serves all exchanges, most of which are idle. */
  private readonly sweeper: Job;

  constructor(
    routes: readonly Route[],
    readonly base: ServerContext,
    readonly log: RequestLog,
    private readonly transport: 'grpc' | 'websocket',
    readonly shouldLeave: () => boolean = () => false,
  ) {
    const carried = routes.filter(isCarried);
    this.routes = new Map(
      carried.map((route) => [`${route.method.parent.typeName}/${route.method.name}`, route]),
    );
    this.logins = new ExchangeLogins(base);
    log.exchanges.inc({ transport }, 0);
    this.sweeper = new Job({
      name: 'exchange_sweep',
      observer: base.jobObserver,
      interval: sweepInterval,
      run: () => {
        this.logins.sweep();
        for (const exchange of this.all) exchange.sweep();
      },
    });
  }

  /** The exchange ends the hold. */
  open(transport: ExchangeTransport, peer: ExchangePeer, hold: MemoryHold): Exchange {
    const exchange = new Exchange(this, transport, peer, hold);
    this.all.add(exchange);
    this.log.exchanges.inc({ transport: this.transport });
    this.sweeper.start();
    if (this.sweeper.closed) queueMicrotask(() => exchange.end(new ChatError('SHUTTING_DOWN')));
    return exchange;
  }

  remove(exchange: Exchange): void {
    this.all.delete(exchange);
    this.log.exchanges.dec({ transport: this.transport });
  }

  /** Each exchange ends once its running calls have their responses. */
  close(): void {
    void this.sweeper.close();
    const error = new ChatError('SHUTTING_DOWN');
    for (const exchange of this.all) exchange.end(error);
  }
}

function isCarried(route: Route): route is CarriedRoute {
  const { kind, method, policy } = route;
  if (policy.bulk) return false;
  return (kind === 'unary' || kind === 'stream') && method.parent.file.proto.package === 'holdfast.v1';
}
