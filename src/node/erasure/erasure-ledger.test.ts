import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { ErasureLedger } from './erasure-ledger.js';

it('does not wait for log files that the current log has never had', async () => {
  const ledger = await ErasureLedger.read(await temporaryFolder());
  ledger.add('log', 0, 500);
  ledger.limitLog(1);
  expect(ledger.settle('log', 0)).toBe(false);
  expect(ledger.settle('log', 1)).toBe(true);
});
