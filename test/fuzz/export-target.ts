import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { TransferError } from '../../src/data/store-io/transfer-error.js';
import type { Line } from '../../src/export-format/export-line.js';
import { exportText, importText, sealed } from '../testkit/data/transfer.js';
import { actorOf } from '../testkit/domain/admin.js';
import { startIncidents } from '../testkit/domain/incidents.js';
import { rule } from '../testkit/domain/integrations.js';
import { step } from '../testkit/domain/urgent-group.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { varied } from './mutator.js';
import { unlessRefused, type Target } from './target.js';

/** Lines with other values under a correct checksum, as after an edit. What is imported can be exported again. */
export async function exportLinesTarget(): Promise<Target> {
  const lines = await sampleLines();
  return {
    name: 'edited export lines',
    async run(random) {
      const chosen = random.pick(lines);
      let edited: unknown = chosen;
      for (let i = 0; i < 5; i += 1) edited = varied(random, edited);
      const all = lines.map((line) => (line === chosen ? (edited as Line) : line));
      // `sealed` counts the lines by their fields, so it can't take every edit.
      const text = await unlessRefused(TypeError, () => sealed(all));
      const store = new MemoryStore();
      await raiseSchema(store);
      if (await unlessRefused(TransferError, async () => importText(store, text ?? '')))
        await exportText(store);
      await store.close();
    },
  };
}

async function sampleLines(): Promise<readonly Line[]> {
  const { chat, store, ann, ops: conversationId, alert, declare, change, say } = await startIncidents();
  const { id } = await declare(ann, { alert, usernames: ['ben'] });
  await change(ann, id, { updateSeq: (await say(ann, id, 'Found it')).seq, status: 'identified' });
  const { integration } = await chat.integrations.create(ann, { conversationId, name: 'tool' });
  const labels = [{ name: 'env', value: 'test*', negated: false }];
  await chat.integrations.update(ann, {
    conversationId,
    id: integration.id,
    rules: {
      rules: [rule({ labels, hours: 'off' })],
      workingHours: [[540, 1_020]],
      timeZone: 'Europe/Berlin',
    },
    jsonFields: { key: 'a', title: 'b', state: 'c', resolvedValues: ['up'], severity: '' },
  });
  const layer = { people: ['ann', 'ben'], start: '2023-11-13T09:00', turnHours: 24, restrictions: [] };
  const layers = [layer, { ...layer, end: '2030-01-01T00:00', alongside: true } as const];
  const settings = { name: 'primary', timeZone: 'Europe/Berlin', layers, owners: [] };
  await chat.onCall.schedules.create(actorOf(ann), settings);
  const effectiveTime = Date.parse('2024-01-01');
  await chat.onCall.schedules.update(actorOf(ann), { ...settings, layers: [layer] }, 1, { effectiveTime });
  const rules = {
    repeatSeconds: 60,
    steps: [{ ...step, teams: ['primary'] }],
    repeats: 2,
    repeatAfterSeconds: 600,
  };
  await chat.sharedPolicies.set(actorOf(ann), { name: 'standard', owners: ['ann'], ...rules }, 0);
  const text = await exportText(store);
  return text
    .trim()
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Line);
}
