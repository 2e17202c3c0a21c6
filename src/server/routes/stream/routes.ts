import { StreamService } from '../../../api/holdfast/v1/stream_pb.js';
import type { Route } from '../../rpc/route.js';

export const streamRoutes: readonly Route[] = [{ kind: 'exchange', method: StreamService.method.exchange }];
