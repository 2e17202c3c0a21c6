import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { z } from 'zod';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { kindOf } from './condition-kinds.js';
import { conditionKey, settleTime, type Conditions } from './conditions.js';

const schema = z.object({ announced: z.array(z.string()) });

/**
 * Remembers the announced conditions with long delays across a restart, which would otherwise seem to resolve them. Without
 * the file, operators are only told twice, so its errors are harmless.
 */
export class AnnouncedFile {
  private readonly path: string;
  private stored: readonly string[] | undefined;

  constructor(
    folder: string,
    private readonly conditions: Pick<Conditions, 'announced' | 'isSettled' | 'recall'>,
    private readonly logger: Pick<Logger, 'debug'>,
  ) {
    this.path = join(folder, 'conditions.json');
  }

  /** Reads the file at the first call, and later writes it if something has changed. Never throws. */
  async sync(): Promise<void> {
    const { conditions, path } = this;
    if (!this.stored) {
      this.stored = await this.read();
      conditions.recall(this.stored);
    }
    if (!conditions.isSettled) return;
    const announced = conditions.announced
      .filter(({ id }) => kindOf(id).delay >= settleTime)
      .map(conditionKey);
    if (announced.join() === this.stored.join()) return;
    try {
      await replaceFile(path, `${JSON.stringify({ announced })}\n`);
      this.stored = announced;
    } catch (err) {
      this.logger.debug({ err }, 'the announced conditions cannot be stored now');
    }
  }

  private async read(): Promise<readonly string[]> {
    try {
      return schema.parse(JSON.parse(await readFile(this.path, 'utf8'))).announced;
    } catch {
      return [];
    }
  }
}
