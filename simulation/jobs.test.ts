import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stories } from './scenarios.js';

/** These never write to the store. */
const readers = `
  blob_copies blob_fetch blob_scrub invitation_health mail_server maintenance on_call_zones operator_contacts
  paging_health paging_providers scim_health search_index uptime writer_takeover
`;
/** The stories of jobs that a rehearsal can't see: they write only after a fault, or outside their own runs. */
const unrehearsed = {
  admin_orders: 'account-disabling',
  contact_methods: 'urgent-escalation',
  escalations: 'urgent-escalation',
  interactions: 'button-press',
  notices: 'urgent-unreached',
  outbox: 'outbox-notice-push',
  reset_emails: 'reset-email',
  security_notices: 'outbox-security-push',
  tasks: 'account-deletion',
};

/** From the source, because a node starts only the jobs that its configuration needs. */
function jobNames(): string[] {
  return ['src/chat', 'src/features']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    )
    .filter((path) => /(?<!\.test|tasks\/(durable-timers|row-follower|work-reconciler))\.ts$/.test(path))
    .flatMap((path) => {
      const text = readFileSync(path, 'utf8');
      return [...text.matchAll(/new (Job|SingletonJob|DurableTimers|RowFollower|WorkReconciler)\b/g)].map(
        ({ 1: kind, index }) => {
          const start = kind === 'WorkReconciler' ? text.indexOf('const kind') : index;
          return /\bname: '(\w+)'/.exec(text.slice(start))?.[1] ?? `a job in ${path}`;
        },
      );
    });
}

it('has a story for each job that writes', () => {
  expect(stories.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.values(unrehearsed)));
  const covered = new Set(stories.flatMap(({ jobs = [] }) => jobs));
  expect(jobNames().sort()).toEqual(
    [...covered, ...Object.keys(unrehearsed), ...readers.trim().split(/\s+/)].sort(),
  );
});
