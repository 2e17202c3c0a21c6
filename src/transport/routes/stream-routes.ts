import { StreamService } from '../../api/holdfast/v1/stream_pb.js';
import type { Route } from '../../rpc/route.js';

export const streamRoutes: readonly Route[] = [
  // An exchange grants nothing: each request in it has to pass the policy of its own route.
  { kind: 'exchange', method: StreamService.method.exchange, policy: { credential: 'session' } },
];
