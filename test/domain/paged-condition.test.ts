import { expect, it } from 'vitest';
import { systemAccountId } from '../../src/chat/context/system-ids.js';
import { pagedCondition } from '../../src/client/rules/paged-condition.js';
import { conditionText, testText } from '../../src/features/paging/system-alerts/alert-texts.js';

const condition = { id: 'A', nodeId: '', message: 'node_1 is *full*.', remedy: 'Free space.' };
const text = conditionText({ ...condition, severity: 'critical' });

it("recognizes the server's page about a critical condition, and nothing else", () => {
  expect(pagedCondition({ senderId: systemAccountId, text })).toEqual({
    problem: condition.message,
    remedy: condition.remedy,
  });
  expect(pagedCondition({ senderId: 'ann', text })).toBeUndefined();
  expect(pagedCondition({ senderId: systemAccountId, text: testText('ann') })).toBeUndefined();
});
