import { expect, it } from 'vitest';
import { Refusal } from './refusal.js';

it('sends clients to another node if this one is out of descriptors or its disk is read-only (G19)', () => {
  const messages = [
    'EMFILE: too many open files',
    'Worker initialization failure: EMFILE',
    'EROFS: read-only file system',
    'a bug',
  ];
  const reasons = messages.map((message) => Refusal.from(new Error(message)).error.reason);
  expect(reasons).toEqual(['OUTCOME_UNKNOWN', 'OUTCOME_UNKNOWN', 'OUTCOME_UNKNOWN', 'INTERNAL']);
});
