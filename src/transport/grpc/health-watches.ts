import type { ServerWritableStream } from '@grpc/grpc-js';
import type { ServiceTarget } from './lazy-services.js';

/** A health check that waits for changes of the state. */
export type HealthWatch = ServerWritableStream<{ service: string }, unknown>;

/** Adds the health service so that its open `Watch` calls are in the set. `services`: the names that have a state. */
export function trackWatches(
  watches: Set<HealthWatch>,
  services: readonly string[],
  server: ServiceTarget,
): ServiceTarget {
  return {
    addService: (service, { watch, ...handlers }) => {
      const noted = (call: HealthWatch) => {
        // The library keeps each name that was ever watched, and anybody can call this.
        if (!services.includes(call.request.service)) call.request.service = '?';
        watches.add(call);
        call.on('cancelled', () => watches.delete(call));
        (watch as (call: HealthWatch) => void)(call);
      };
      server.addService(service, { ...handlers, watch: noted });
    },
  };
}
