import { expect, it, onTestFinished } from 'vitest';
import german from '../../../locales/incident-client/de.json' with { type: 'json' };
import type { Incident, IncidentEntry } from '../../model/incidents/incident.js';
import type { Message } from '../types.js';
import { incidentFigures } from './figures.js';
import { reviewOf } from './review.js';
import { incidentMessages } from './texts.js';

const at = (minute: number) => Date.UTC(2027, 0, 4, 9, minute);
const options = { timeZone: 'Europe/Berlin', now: at(200) };
const said = (sender: string, text: string, more: Partial<Message> = {}) =>
  ({ senderId: 'id', sender, text, ...more }) as Message;
const unresolved = {
  title: 'Checkout down',
  severity: 'critical',
  status: 'identified',
  lead: 'ben',
  declareTime: at(5),
} as Incident;
const incident: Incident = { ...unresolved, status: 'resolved', resolveTime: at(70) };
const marked = (message: Message, more = {}): IncidentEntry => ({
  type: 'message',
  time: at(20),
  by: 'ann',
  message,
  update: false,
  inTimeline: true,
  followUp: true,
  ...more,
});
const entries: readonly IncidentEntry[] = [
  {
    type: 'alert',
    time: at(0),
    by: 'ann',
    message: said('alerts[bot]', '**5xx** high'),
    acknowledgeTime: at(3),
    acknowledgedBy: 'ann',
    resolveTime: at(60),
  },
  {
    type: 'change',
    time: at(5),
    by: 'ann',
    declared: true,
    severity: 'critical',
    status: 'investigating',
    lead: 'ann',
  },
  {
    type: 'page',
    time: at(6),
    by: 'ann',
    message: said('ann', 'Help'),
    responders: [{ username: 'ben', acknowledgeTime: at(8) }, { username: 'dan' }],
  },
  marked(said('ben', 'Rolling back\nto v41'), { update: true, inTimeline: false, followUp: false }),
  marked(said('cleo', 'Add a canary'), { inTimeline: false }),
  { type: 'change', time: at(70), by: '', declared: false, status: 'resolved' },
];

it('has the facts, headings to fill in, the timeline and the follow-ups', () => {
  expect(reviewOf(incident, entries, options)).toMatchInlineSnapshot(`
    "# Incident review: Checkout down

    - Status: Resolved
    - Severity: Critical
    - Lead: ben
    - People: ann, ben and cleo
    - Declared: 2027-01-04 10:05
    - Resolved: 2027-01-04 11:10
    - Duration: 1 hr 5 min
    - Time to acknowledge: 3 min
    - Time to resolve: 1 hr 10 min
    - Time zone: Europe/Berlin

    ## Summary

    ## Impact

    ## Cause

    ## What we learned

    ## Timeline

    - **2027-01-04 10:00** · alerts\\[bot\\] · Alert
      > **5xx** high
    - **2027-01-04 10:03** · ann · Alert acknowledged
    - **2027-01-04 10:05** · ann · Incident declared · Status: Investigating · Severity: Critical · Lead: ann
    - **2027-01-04 10:06** · ann · Paged ben and dan
      > Help
    - **2027-01-04 10:08** · ben · Page acknowledged
    - **2027-01-04 10:20** · ben · Update
      > Rolling back  
      > to v41
    - **2027-01-04 11:00** · Alert resolved
    - **2027-01-04 11:10** · a deleted account · Status: Resolved

    ## Follow-ups

    - [ ] Add a canary (cleo)
    "
  `);
});

it("keeps people's text from passing for a part of the review", () => {
  const text = 'x\n\n## Cause\n- [ ] forged\n<img src=x> ![a](https://a.example/i.png)\r# End';
  const review = reviewOf({ ...incident, title: '<b> [a](b) #' }, [marked(said('_eve_', text))], options);
  const outside = review.split(/[\r\n]/).filter((line) => !line.startsWith('  >'));
  expect(outside.filter((line) => line.startsWith('#'))).toHaveLength(7);
  expect(outside[0]).toBe('# Incident review: &lt;b\\> \\[a\\](b) \\#');
  expect(outside.filter((line) => line.startsWith('- [ ]'))).toHaveLength(1);
  expect(outside.filter((line) => line.includes('forged'))).toEqual([expect.stringMatching(/^- \[ ] x /)]);
  expect(review).not.toMatch(/<img|!\[|[^\\]_eve/);
});

it("says which messages can't be decrypted or trusted", () => {
  const doubtful = [
    said('ben', '🔒', { encryption: 'missingKey' }),
    said('ben', 'Pay', { encryption: 'untrusted' }),
  ];
  const review = reviewOf(
    incident,
    doubtful.map((one) => marked(one)),
    options,
  );
  expect(review).toContain("- [ ] This device can't decrypt this message. (ben)");
  expect(review).toContain('ben · Sender not confirmed\n  > Pay');
});

it("names a message's files once", () => {
  const files = [{ name: 'p99_*.png' }] as unknown as NonNullable<Message['files']>;
  const messages = [said('ben', 'See here', { files }), said('ann', 'p99', { files, withoutText: true })];
  const review = reviewOf(
    incident,
    messages.map((one) => marked(one)),
    options,
  );
  expect(review).toContain('ben · p99\\_\\*.png\n  > See here');
  expect(review).toContain('- [ ] See here (ben · p99\\_\\*.png)\n- [ ] p99 (ann)');
});

it("is in the user's language", () => {
  incidentMessages.use('de', german);
  onTestFinished(() => void incidentMessages.use('en', {}));
  expect(reviewOf(incident, entries, options)).toContain('- Zeit bis zur Bestätigung: 3 Min.');
});

it('counts from the first page if there is no alert, and leaves out what has not happened', () => {
  expect(incidentFigures(unresolved, entries.slice(1, 3), at(15))).toEqual({
    durationSeconds: 600,
    secondsToAcknowledge: 120,
    people: ['ann', 'ben'],
  });
  expect(incidentFigures(incident, [], at(200))).toEqual({
    durationSeconds: 3_900,
    secondsToResolve: 3_900,
    people: ['ben'],
  });
});

it('counts from a deleted alert, whose acknowledgment is unknown', () => {
  const deleted: IncidentEntry = { type: 'alert', time: at(0), by: 'ann', acknowledgedBy: '', deleted: true };
  const review = reviewOf(incident, [deleted, ...entries.slice(1)], options);
  expect(review).toContain('Time to resolve: 1 hr 10 min');
  expect(review).toContain('10:00** · An alert that was deleted or has expired');
  expect(review).not.toContain('Time to acknowledge');
  expect(incidentFigures(incident, [...entries, { ...deleted, time: at(4) }], at(200))).toMatchObject({
    secondsToAcknowledge: 180,
  });
});

it('has no duration if the channel was archived before the resolution', () => {
  expect(reviewOf({ ...unresolved, archived: true }, entries, options)).not.toContain('Duration');
  expect(reviewOf({ ...incident, archived: true }, entries, options)).toContain('Duration: 1 hr 5 min');
});
