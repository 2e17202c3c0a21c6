import { minute } from '../../../../platform/time/durations.js';
import { singleAlert } from '../../../paging/alerts/alert-event.js';
import { alertText } from './alert-text.js';
import type { KeyedPost } from './incoming-post.js';

const minutes = 10;

/** The alert with which an owner tries an integration. `username`: the owner's. */
export function testPost(key: string, username: string): KeyedPost {
  const alert = { title: 'Test alert', severity: 'critical', labels: [], links: [] } as const;
  const description = `Nothing is broken. ${username} sent this test, which ends after ${minutes} minutes.`;
  return {
    format: 'Test',
    text: alertText(alert, { description }),
    event: singleAlert(`test ${key}`, false),
    alerts: [alert],
    testDuration: minutes * minute,
  };
}
