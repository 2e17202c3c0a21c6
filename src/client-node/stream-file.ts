import { z } from 'zod';
import type { StreamPosition } from '../client/event-stream.js';
import { readPrivateFile, removePrivateFile, writePrivateFile } from './private-file.js';
import { StateError } from './state-error.js';
import { accountPath } from './state-folder.js';

const positionSchema = z.object({
  version: z.literal(1),
  resumeToken: z.string(),
  delivered: z.record(z.string(), z.number()),
});

/** Saves up to which position an account's events were handled on this machine. Throws StateError. */
export class StreamFile {
  private readonly path: string;
  /** Writes one after the other, so that the last one wins. */
  private turn: Promise<void> = Promise.resolve();

  constructor(stateFolder: string, accountId: string) {
    this.path = `${accountPath(stateFolder, 'streams', accountId)}.json`;
  }

  /** Returns undefined if nothing was saved yet. */
  async load(): Promise<StreamPosition | undefined> {
    const text = await readPrivateFile(this.path);
    if (text === undefined) return undefined;
    try {
      const { resumeToken, delivered } = positionSchema.parse(JSON.parse(text));
      return { resumeToken, delivered };
    } catch (cause) {
      throw new StateError(`${this.path} is damaged. Delete it to start watching from now.`, { cause });
    }
  }

  /** A power failure may undo the latest changes. */
  async save({ resumeToken, delivered }: StreamPosition): Promise<void> {
    const text = `${JSON.stringify({ version: 1, resumeToken, delivered })}\n`;
    const written = this.turn.then(() => writePrivateFile(this.path, text, { sync: false }));
    this.turn = written.catch(() => undefined);
    await written;
  }

  async clear(): Promise<void> {
    await removePrivateFile(this.path);
  }
}
