import { fileURLToPath } from 'node:url';
import { Program } from '../../harness/program.js';
import type { EncryptionOrder } from '../clients/encryption/encryption-process.js';

/** The process with the encrypted workload. */
export class Encrypting {
  private readonly child = new Program({
    name: 'the encrypting process',
    command: [
      process.execPath,
      fileURLToPath(new URL('../clients/encryption/encryption-process.js', import.meta.url)),
    ],
    env: process.env,
    listens: true,
    onLog: (text) => process.stderr.write(text),
  });

  async start(setup: Omit<Extract<EncryptionOrder, { order: 'start' }>, 'order'>): Promise<void> {
    await this.child.launch();
    const [trouble] = await this.ask({ order: 'start', ...setup });
    if (trouble !== undefined) throw new Error(trouble);
  }

  /** Returns the problems that the history doesn't show. */
  async finish(): Promise<readonly string[]> {
    return this.ask({ order: 'finish' });
  }

  async close(): Promise<void> {
    await this.child.end();
  }

  private async ask(order: EncryptionOrder): Promise<readonly string[]> {
    return (await this.child.ask(order)) as readonly string[];
  }
}
