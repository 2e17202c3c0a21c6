import { expect, it } from 'vitest';
import type { ClusterNode } from '../types.js';
import { versionMark, versionText } from './version-text.js';

const node = (id: string, version: string, build: string) => ({ id, version, build }) as ClusterNode;

it.each([
  ['0.2.0', 'aaa', undefined],
  ['0.2.0', 'bbb', 'another build'],
  ['0.1.0', '', 'older'],
  ['0.10.0', 'ccc', 'newer'],
  ['', '', undefined],
])('%s+%s beside 0.2.0+aaa is marked as %s', (version, build, mark) => {
  const other = node('node2', version, build);
  const status = { nodeId: 'node1', nodes: [node('node1', '0.2.0', 'aaa'), other] };
  expect(versionMark(other, status)).toBe(mark);
});

it('writes version and build as one word', () => {
  expect(versionText({ version: '0.2.0', build: 'aaa' })).toBe('0.2.0+aaa');
  expect(versionText({ version: '0.1.0', build: '' })).toBe('0.1.0');
});
