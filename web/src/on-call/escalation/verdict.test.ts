import { expect, it } from 'vitest';
import type { PathSource, PathStage } from '../../../../src/client/integrations/escalation-path-client.js';
import { verdictOf } from './verdict.js';

const channel = { conversationId: 'g', channelTitle: 'Ops', owner: true, archived: false, urgentOff: false };
const stage = { stage: 'step', step: 1, afterSeconds: 0, teams: [], people: [], omittedCount: 0 } as const;

it.each<[readonly Partial<PathSource>[], readonly PathStage['reach'][], string]>([
  [[{}], ['nobody', 'phone'], 'phone'],
  [[{}], ['notification', 'phone'], 'notification'],
  [[{}], ['withheld', 'phone'], 'withheld'],
  [[{}], ['nobody'], 'nobody'],
  [[{}], [], 'nobody'],
  [[], ['phone'], 'phone'],
  [[{ problem: 'notUrgent' }], ['phone'], 'nobody'],
  [[{ problem: 'notUrgent' }, {}], ['phone'], 'phone'],
  [[{ problem: 'maintenance', until: 1 }], ['phone'], 'held'],
  [[{ problem: 'maintenance', until: 1 }], ['nobody'], 'nobody'],
  [[{ problem: 'postsOnly' }], [], 'posts'],
  [[{ problem: 'postsOnly' }], ['phone'], 'nobody'],
])('judges the sources %j with the stages %j as %s', (sources, reaches, expected) => {
  const path = {
    ...channel,
    sources: sources.map((one): PathSource => ({
      kind: 'integration',
      name: 'tool',
      integrationId: '',
      ...one,
    })),
    stages: reaches.map((reach) => ({ ...stage, reach })),
  };
  expect(verdictOf(path)).toBe(expected);
});
