import { expect, it, vi } from 'vitest';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { MemberRestarter } from './member-restarter.js';

it.each([0, 1])('keeps the member running if another one is down after %i checks', async (healthyChecks) => {
  const restartMember = vi.fn(() => {
    throw new Error('the majority is lost');
  });
  const client = { status: () => Promise.reject(new Error('no handover')) };
  const engine = { client, state: { name: 'running' }, restartMember } as unknown as Engine;
  const folder = { readTrusted: () => Promise.resolve('both') } as PkiFolder;
  let checks = 0;
  const findUnavailable = () => Promise.resolve(checks++ < healthyChecks ? [] : ['beta']);
  const restarter = new MemberRestarter(engine, folder, findUnavailable, new AbortController().signal);
  await restarter.restartIf((down) => Promise.resolve(down.length === 0));
  expect([restartMember.mock.calls.length, restarter.trusted, restarter.restarting]).toEqual([0, '', false]);
});
