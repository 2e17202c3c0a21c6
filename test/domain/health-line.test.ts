import { createRouterTransport } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { AdminService, ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import { ClusterService, ConditionSeverity } from '../../src/api/holdfast/v1/cluster_pb.js';
import { ChatClient } from '../../src/client/chat-client.js';
import type { ChatSnapshot } from '../../src/client/state/chat-snapshot.js';
import { HealthLine } from '../../src/terminal/panels/notifications/health-line.js';
import { FakeClock } from '../testkit/time/fake-clock.js';

const warning = { id: 'A', severity: ConditionSeverity.WARNING, message: 'Slow.', announced: true };
const critical = { id: 'B', severity: ConditionSeverity.CRITICAL, message: 'Broken.', announced: true };

function start(role: ServiceRole) {
  const server = { conditions: [warning, { ...critical, announced: false }], requests: 0 };
  const transport = createRouterTransport(({ service }) => {
    service(AdminService, { getServiceRole: () => ({ role }) });
    service(ClusterService, {
      getStatus: () => {
        server.requests += 1;
        return { conditions: server.conditions };
      },
    });
  });
  const clock = new FakeClock();
  const client = ChatClient.create({
    servers: ['a'],
    createTransport: () => transport,
    addresses: 'grpc',
    clock,
  });
  const line = new HealthLine(client, {
    getSnapshot: () => ({ connection: { state: 'connected' } }) as ChatSnapshot,
    subscribe: () => () => undefined,
    on: () => () => undefined,
  });
  onTestFinished(() => line.close());
  line.start(() => undefined);
  return { server, clock, text: () => line.row?.[0]?.text };
}

it("shows the worst announced condition in an admin's terminal, until it ends", async () => {
  const { server, clock, text } = start(ServiceRole.ADMINISTRATOR);
  await clock.until('the warning is shown', () => text() === ' Warning: Slow.');
  server.conditions = [warning, critical];
  await clock.until('the critical one is shown', () => text() === ' Critical (+1 more): Broken.');
  server.conditions = [];
  await clock.until('the line is gone', () => text() === undefined);
});

it("never requests the status for a member's terminal", async () => {
  const { server, clock, text } = start(ServiceRole.MEMBER);
  await clock.pass(300_000);
  expect([server.requests, text()]).toEqual([0, undefined]);
});
