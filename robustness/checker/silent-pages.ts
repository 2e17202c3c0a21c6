import type { Call, History } from '../history/history.js';
import type { SeenPushes } from '../history/page-record.js';
import type { Findings } from './violation.js';
import { clockError, secondOf, workingSeconds } from './working-time.js';

/** Seconds of a working service within which a page must notify somebody, or a person must be told. */
const bound = 20;
/** Number of pages of which one must succeed. */
const enough = 5;

/**
 * Checks G16. The evidence is what devices received and what the workspace's owner could list, never the server's own
 * record of its attempts. Notices about one channel are merged: the nth page without a push needs a count of n, and only
 * the first notice needs a push.
 */
export function checkSilentPages(history: History, findings: Findings): void {
  const looks = history.of('lookAtNotices').filter(isOk);
  const pushes = looks.findLast(({ result }) => result.seenPushes)?.result.seenPushes;
  // Another check reports a run that was cut short.
  if (!pushes) return;
  const working = workingSeconds(history);
  const counts = new Map<string, number>();
  let judged = 0;
  for (const { id, request, start, end } of history.of('page').filter(isOk)) {
    const { page, channel } = request;
    const since = working.filter((second) => second >= end);
    const pushed = pushes.pages[page] ?? Infinity;
    const error = clockError(history, start, Math.min(pushed, since[bound] ?? Infinity));
    if (error === Infinity) continue;
    judged += 1;
    const waitedUntil = (time: number) => since.filter((second) => second + 1_000 <= time).length;
    const isInTime = (time: number) => time < Infinity && waitedUntil(time) <= bound + error / 1_000;
    if (isInTime(pushed)) continue;
    const count = (counts.get(channel) ?? 0) + 1;
    const told = untoldUntil(looks, pushes, channel, count);
    if (told < Infinity) counts.set(channel, count);
    if (isInTime(told)) continue;
    const until = Math.min(pushed, told);
    const [kind, what] =
      until === Infinity
        ? ['page-silent', 'notified nobody, and nobody was told']
        : ['page-late', `was silent during ${waitedUntil(until)} s in which the service worked`];
    findings.add({ promise: 'G16', kind, what: `the page of ${id} in "${channel}" ${what}`, at: start });
  }
  const tries = history.of('page');
  const unproven = (what: string) => findings.add({ promise: 'run', kind: 'pages-unproven', what });
  if (tries.filter(({ start }) => working.includes(secondOf(start))).length >= enough && !tries.some(isOk))
    unproven('no page ever succeeded');
  if (judged > 0 && pushes.refused === 0) unproven('no page has met the device whose pushes are refused');
}

/** The last time at which the owner is known not to have been told of so many pages. Infinity: even at the end. */
function untoldUntil(
  looks: readonly Call<'lookAtNotices'>[],
  { notice = Infinity }: SeenPushes,
  channel: string,
  count: number,
): number {
  const misses = looks.filter(({ result }) => (result.unreached?.[channel] ?? 0) < count);
  return Math.max(notice, ...misses.map(({ start, result }) => (result.seenPushes ? Infinity : start)));
}

function isOk({ outcome }: Pick<Call, 'outcome'>): boolean {
  return outcome === 'ok';
}
