import type { Mutant } from './mutant.js';

const changes = 'chat/commits/messages/urgent-changes.js';

/** Servers that escalate urgent messages wrongly. */
export const urgentMutants: readonly Mutant[] = [
  {
    name: 'step-without-delay',
    does: 'begins all steps of an urgent message at once',
    breaks: ['G14'],
    faults: ['restart'],
    edits: [
      {
        file: 'chat/tables/urgent-tables.js',
        find: 'startTime + step.afterSeconds',
        replace: 'startTime + 0',
      },
    ],
  },
  {
    name: 'leader-forgets-steps',
    does: 'does not load the open escalations when it becomes the leader',
    breaks: ['G14'],
    faults: ['crash', 'handover'],
    edits: [{ file: 'features/paging/escalation/escalations.js', find: '.flat()', replace: '.slice(0, 0)' }],
  },
  {
    name: 'attempt-without-id',
    does: 'gives each push of an attempt another id',
    breaks: ['G14'],
    faults: ['crash'],
    edits: [
      {
        file: 'features/paging/escalation/urgent-channels.js',
        find: '...heading,',
        replace: '...heading, seq: performance.now(),',
      },
    ],
  },
  {
    name: 'escalate-after-end',
    does: 'goes on with the steps of an acknowledged message',
    breaks: ['G14'],
    faults: ['restart'],
    edits: [
      {
        file: 'chat/commits/messages/urgent-rows.js',
        find: 'this.messages.remove(key);',
        replace: 'void key;',
      },
      { file: changes, find: "urgentIn(this.messages.get(seq).record)?.state !== 'open'", replace: 'false' },
    ],
  },
  {
    name: 'acknowledge-twice',
    does: 'lets a second acknowledgement replace the first',
    breaks: ['G14'],
    faults: ['restart'],
    edits: [{ file: changes, find: "if (state !== 'open')", replace: 'if (false)' }],
  },
  {
    name: 'no-fall-through',
    does: 'waits for the next step although an attempt has reached nobody',
    breaks: ['G16'],
    faults: ['restart'],
    edits: [{ file: changes, find: 'row = fallThrough(row, verdict);', replace: 'void fallThrough;' }],
  },
  {
    name: 'owners-never-told',
    does: "tells only the sender and the channel's owners of a page that reached nobody",
    breaks: ['G16'],
    faults: ['restart'],
    edits: [
      {
        file: 'features/paging/escalation/page-notices.js',
        find: 'await notices.workspaceOwners()',
        replace: '[]',
      },
    ],
  },
  {
    name: 'failed-push-delivered',
    does: 'counts a push that its service has refused as delivered',
    breaks: ['G16'],
    faults: ['restart'],
    edits: [
      {
        file: 'features/messaging/notifications/outbox/dispatch.js',
        find: "{ result: 'failed', retryAfter: options.skipsBackoff ? 0 : outcome }",
        replace: "{ result: 'accepted' }",
      },
    ],
  },
];
