import { expect, it } from 'vitest';
import { isPlannedWork } from './planned-work.js';

const beta = new Set(['beta']);

it.each([
  ['NODE_DOWN', 'beta', true],
  ['DNS_FAILING', 'beta', true],
  ['NODE_DOWN', 'gamma', false],
  ['NO_MAJORITY', 'beta', false],
  ['NODE_DAMAGED', 'beta', false],
  ['DATA_DIFFERS', 'beta', false],
  ['FILES_DAMAGED', 'beta', false],
  ['PAGE_UNNOTICED', 'beta', false],
  ['BACKUP_OVERDUE', '', false],
])('work on beta explains %s of "%s": %s', (id, nodeId, expected) => {
  expect(isPlannedWork({ id, nodeId }, beta, ['beta'])).toBe(expected);
});

it('explains a loss of fault tolerance only if no other node has a part in it', () => {
  const lost = { id: 'NO_FAULT_TOLERANCE', nodeId: '' };
  expect(isPlannedWork(lost, beta, ['beta'])).toBe(true);
  expect(isPlannedWork({ id: 'SITE_CRITICAL', nodeId: '' }, beta, ['beta'])).toBe(true);
  expect(isPlannedWork(lost, beta, [])).toBe(false);
  expect(isPlannedWork(lost, beta, ['beta', 'gamma'])).toBe(false);
  expect(isPlannedWork(lost, beta, ['gamma'])).toBe(false);
  expect(isPlannedWork(lost, new Set(), ['beta'])).toBe(false);
});
