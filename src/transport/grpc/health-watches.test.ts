import { EventEmitter } from 'node:events';
import { HealthImplementation } from 'grpc-health-check';
import { expect, it } from 'vitest';
import { trackWatches, type HealthWatch } from './health-watches.js';

it('answers watches of unknown services, and keeps no memory for each of their names', () => {
  const health = new HealthImplementation({ chat: 'SERVING' });
  const open = new Set<HealthWatch>();
  let watch: unknown;
  health.addToServer(trackWatches(open, ['chat'], { addService: (_, all) => void ({ watch } = all) }));
  const answers = ['chat', 'a', 'b', 'c'].map((service) => {
    const told: unknown[] = [];
    const write = ({ status }: { status: string }) => told.push(status);
    const call = Object.assign(new EventEmitter(), { request: { service }, write });
    (watch as (call: unknown) => void)(call);
    call.emit('cancelled');
    return told;
  });
  expect(answers).toEqual([['SERVING'], ['SERVICE_UNKNOWN'], ['SERVICE_UNKNOWN'], ['SERVICE_UNKNOWN']]);
  expect(open.size).toBe(0);
  expect(Reflect.get(health, 'watchers')).toHaveProperty('size', 2);
});
