import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { z } from 'zod';
import type { ScrubProgress, ScrubState } from '../../chat/blob-replication/blob-scrubber.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { chunkName } from '../../storage/blobs/blob-store.js';
import { filesFolder } from './files-folder.js';

const name = z.string().regex(chunkName);
const content = z.object({ next: name.optional(), damaged: z.array(name) });

/** The scrubber's progress, in a file beside the chunks. It exists only during a pass, or while chunks are damaged. */
export class ScrubFile implements ScrubProgress {
  private readonly path: string;
  private failing = false;

  /** `folder`: the data folder of this server alone. */
  constructor(
    folder: string,
    private readonly logger: Pick<Logger, 'warn'>,
  ) {
    this.path = join(folder, filesFolder, 'scrub.json');
  }

  async load(): Promise<ScrubState | undefined> {
    try {
      return content.parse(JSON.parse(await readFile(this.path, 'utf8')));
    } catch {
      // A new pass finds the same damage.
      return undefined;
    }
  }

  async save(state: ScrubState): Promise<void> {
    try {
      if (state.next === undefined && state.damaged.length === 0) await rm(this.path, { force: true });
      else await replaceFile(this.path, `${JSON.stringify(state)}\n`);
      this.failing = false;
    } catch (err) {
      if (!this.failing)
        this.logger.warn(
          { err },
          'the file integrity check cannot save its progress, so it will repeat work after a restart',
        );
      this.failing = true;
    }
  }
}
