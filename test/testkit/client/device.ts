import { parseCache, type CacheStore } from '../../../src/client/cache/cached-chat.js';

/** A device with one tab. */
export class Device implements CacheStore {
  texts = new Map<string, string>();
  /** Names of the texts that the last call has changed. */
  changed: string[] = [];

  load() {
    return Promise.resolve(this.texts);
  }

  save(texts: ReadonlyMap<string, string | undefined>, isWhole: boolean) {
    if (isWhole) this.texts.clear();
    this.changed = [...texts.keys()];
    for (const [name, text] of texts) {
      if (text === undefined) this.texts.delete(name);
      else this.texts.set(name, text);
    }
    return Promise.resolve(true);
  }

  clear() {
    this.texts.clear();
    return Promise.resolve();
  }

  readonly isInFront = () => true;

  /** What a new model gets. */
  get options() {
    return { texts: this, kept: parseCache(this.texts) };
  }
}
