import { afterAll, expect, it } from 'vitest';
import { requireValidUtf8 } from '../../src/rpc/strict-utf8.js';
import { exportText, openStore } from '../testkit/data/transfer.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { alertRequestsTarget, alertTargets } from './alert-targets.js';
import { bytesTargets } from './bytes-targets.js';
import { chatTargets } from './chat-targets.js';
import { dnsTarget } from './dns-target.js';
import { exportLinesTarget } from './export-target.js';
import { markupTarget } from './markup-target.js';
import { onCallFileTarget, pagerImportTarget } from './on-call-targets.js';
import { pagingTarget } from './paging-target.js';
import { scimTarget } from './scim-target.js';
import { pictureTarget } from './picture-target.js';
import { serverTargets } from './server-targets.js';
import { slackTargets } from './slack-targets.js';
import { storageTargets } from './storage-targets.js';
import { runCase, runCases, type Target } from './target.js';
import { typedTargets } from './typed-targets.js';

// `npm run fuzz` sets these; a test without them takes a few seconds, and the same cases each time.
const { FUZZ_MINUTES = '0.06', FUZZ_SEED = '1', FUZZ_TARGET, FUZZ_CASE } = process.env;
const seed = Number(FUZZ_SEED);
const total = Number(FUZZ_MINUTES) * 60_000;
const counts: string[] = [];

afterAll(() => {
  if (process.env.FUZZ_MINUTES !== undefined) console.log(`seed ${seed}\n${counts.join('\n')}`);
});

/** Each target for its part of the time; only some, or one case, when that was asked for. */
async function fuzz(targets: readonly Target[], time: number): Promise<void> {
  const chosen = targets.filter(
    ({ name }) => FUZZ_TARGET === undefined || FUZZ_TARGET.split(',').includes(name),
  );
  for (const target of chosen) {
    if (FUZZ_CASE !== undefined) {
      await runCase(target, seed, Number(FUZZ_CASE));
      counts.push(`${target.name}: case ${FUZZ_CASE}`);
      continue;
    }
    const count = await runCases(target, seed, time / chosen.length);
    counts.push(`${target.name}: ${count} cases`);
    expect(count).toBeGreaterThan(0);
  }
}

it('finds no flaw in what parses bytes', { timeout: total + 120_000 }, async () => {
  requireValidUtf8();
  const { chat, store, join } = await startChat();
  const [ann] = [await join('ann'), await join('ben')];
  for (const text of ['hi', 'ünïcode 💥', 'x'.repeat(500)]) await say(chat, ann, 'ben', text);
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'], handle: 'ops' }));
  await write(chat, ann, id, '@ben');
  const empty = await openStore();
  const stateful = [...(await chatTargets()), ...(await storageTargets())];
  await fuzz(
    [
      ...stateful,
      ...bytesTargets(await exportText(store)),
      ...alertTargets,
      ...typedTargets,
      onCallFileTarget,
      await pagerImportTarget(),
      await exportLinesTarget(),
      dnsTarget,
      markupTarget,
      pagingTarget,
      scimTarget,
      await pictureTarget(),
    ],
    total / 2,
  );
  await empty.close();
});

it('finds no flaw in a server that is sent anything', { timeout: total + 120_000 }, async () => {
  const { targets, verify } = await serverTargets();
  await fuzz([...targets, ...(await slackTargets()), await alertRequestsTarget()], total / 2);
  await verify();
});
