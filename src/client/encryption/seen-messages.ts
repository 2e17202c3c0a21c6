import type { Device } from './device.js';
import type { Payload } from './payload.js';

/** For each message that a device has read: its number, its latest edit, and the generation in which that was seen. */
type Shard = Record<string, readonly [seq: number, edit: number, generation: number] | undefined>;

/** Each new message rewrites one of this many records. */
const shards = 16;

/** The library decrypts a ciphertext any number of times, so this notices when a server shows one again. */
export class SeenMessages {
  private readonly loaded = new Map<string, Shard>();

  constructor(
    private readonly device: Device,
    private readonly conversationId: string,
  ) {}

  async note(seq: number, payload: Payload): Promise<'replayed' | 'outdated' | undefined> {
    const { generation } = this.device.failover.rewinds;
    const key = `${payload.generation} ${payload.senderId.slice(0, 8)} ${payload.clientMessageId}`;
    const shard = await this.shardOf(key);
    const [firstSeq = seq, lastEdit = 0, seenIn] = shard[key] ?? [];
    // History is read backward, so a copy can be seen before its original. An edit names its own number.
    if (firstSeq < seq && !payload.edit) return 'replayed';
    const edit = payload.edit?.number ?? 0;
    // A restore can undo an edit.
    if (firstSeq === seq && edit < lastEdit && seenIn === generation) return 'outdated';
    shard[key] = [seq, edit, generation];
    return undefined;
  }

  async save(): Promise<void> {
    for (const [name, shard] of this.loaded) await this.device.set(name, shard, { mayBeLost: true });
  }

  private async shardOf(key: string): Promise<Shard> {
    let sum = 0;
    for (let i = 0; i < key.length; i += 1) sum += key.charCodeAt(i);
    const name = `seen-${this.conversationId}-${sum % shards}`;
    // A power failure can leave such a record cut short.
    const shard = this.loaded.get(name) ?? (await this.device.get<Shard>(name).catch(() => undefined)) ?? {};
    this.loaded.set(name, shard);
    return shard;
  }
}
