import { expect, it } from 'vitest';
import type { ClusterNode } from '../types.js';
import { faultText } from './node-fault.js';

const node = { id: 'node3', health: 'no-quorum' } as ClusterNode;

it('says that a disk is full, how much is free, and what to do', () => {
  const full = { ...node, fault: 'disk-full', diskFreeBytes: 3 << 20 } as const;
  expect(faultText(full)).toMatch(/^node3 .* its disk is full \(3 MiB free\)\. Free up/);
  expect(faultText({ ...full, diskFreeBytes: 0 })).toContain('(0 MiB free)');
  expect(faultText({ ...node, fault: 'disk-failing' })).toMatch(/disk is reporting errors\. Replace/);
  expect(faultText(node)).toBeUndefined();
});
