import { expect, it, onTestFinished } from 'vitest';
import { checkEncryption } from '../../robustness/checker/encryption/encryption.js';
import { Findings } from '../../robustness/checker/violation.js';
import { acrossRestore } from '../../robustness/clients/encryption/across-restore.js';
import { EncryptedWorkload, deckSize } from '../../robustness/clients/encryption/encrypted-workload.js';
import type { EncryptionRecord } from '../../robustness/history/encryption-record.js';
import { moment } from '../../robustness/moment.js';
import { Random } from '../../robustness/random.js';
import { password, signUp } from '../testkit/client/chat-user.js';
import { rewoundService } from '../testkit/server/rewound-service.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it.each([
  { seed: 1, flags: [] },
  { seed: 2, flags: ['--no-sessions'] },
])(
  'keeps G18 while members and devices change around a restore $flags',
  async ({ seed, flags }) => {
    const service = await rewoundService();
    const servers = [service.address];
    const accounts = ['ann', 'ben', 'cleo', 'dan'].map((username) => ({ username, password }));
    for (const { username } of accounts) await signUp(servers, username);
    const records: EncryptionRecord[] = [];
    const history = {
      add: (record: object) => records.push({ ...record, at: moment() } as EncryptionRecord),
    };
    const setup = {
      servers,
      history,
      folder: await temporaryFolder(),
      random: new Random(seed),
    };
    const workload = new EncryptedWorkload(setup, accounts);
    onTestFinished(async () => workload.team.close());
    const play = async (changes: number) => workload.play((count) => count < changes, 100);

    await workload.prepare();
    await play(2);
    await acrossRestore(workload, {
      backUp: service.backUp,
      between: async () => play(deckSize - 2),
      async restore() {
        await service.restore(...flags);
        await service.serve('restored');
      },
    });
    await play(3);
    await workload.finish();

    const findings = new Findings();
    checkEncryption(records, true, findings);
    expect(findings.lines).toEqual([]);
  },
  300_000,
);
