import { createHash } from 'node:crypto';
import type { ClusterNode } from '../../harness/cluster-node.js';
import { fileCopies } from '../../harness/file-copies.js';
import type { FileRequest } from '../history/file-record.js';
import type { Random } from '../random.js';
import type { Login } from './caller.js';
import type { Recorder } from './recorder.js';

/** Milliseconds that one request may take. */
const patience = 10_000;
/** Milliseconds that a transfer takes, roughly. */
const transferTime = 500;
/** Bytes of the smallest and the largest file. The largest ones have two pieces. */
const sizes = [1_000, 9_000_000] as const;

type Kept = {
  readonly file: string;
  readonly conversation: string;
  readonly seq: number;
  readonly hash: string;
  readonly copies: number;
};
type Answer = {
  readonly file: { readonly id: string; readonly storedBytes?: string; readonly complete?: boolean };
};
type Options = Pick<RequestInit, 'method' | 'body'> & { readonly headers?: Readonly<Record<string, string>> };
type Sent = { readonly message: { readonly seq: string; readonly conversationId: string } };

/**
 * Uploads files and sends them to itself while nodes fail, and reads them again through any node. An upload continues
 * through another node, from where it was.
 */
export class FileKeeper {
  readonly kept: Kept[] = [];
  private count = 0;

  constructor(
    private readonly recorder: Recorder,
    private readonly nodes: readonly ClusterNode[],
    private readonly login: Login,
    private readonly username: string,
    private readonly random: Random,
  ) {}

  /** Goes on until the signal aborts. Completes the file that is being sent then. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const [kept] = this.kept;
      if (kept && this.random.chance(0.7))
        await this.read(this.random.pick(this.kept), this.random.int(0, this.nodes.length));
      else await this.send();
      // At full load there is no pause, and the transfers take all CPU time that is left.
      await new Promise((resolve) => setTimeout(resolve, (this.recorder.slowdown - 1) * transferTime));
    }
  }

  /** Returns whether the file could be read. */
  async read({ file, conversation, seq }: Kept, node: number): Promise<boolean> {
    const { recorder } = this;
    const id = this.begin({ op: 'readFile', conversation, seq, file });
    try {
      const path = `/files/${file}?conversation=${conversation}&seq=${seq}`;
      const response = await this.fetch(node, path, {});
      if (response.ok) {
        const content = Buffer.from(await response.arrayBuffer());
        recorder.end(id, { outcome: 'ok', reason: '' }, { hash: hashOf(content) });
        return true;
      }
      const text = await response.text();
      recorder.end(id, { outcome: 'refused', reason: reasonIn(text) });
    } catch {
      // The node has failed in the middle.
      recorder.end(id, { outcome: 'refused', reason: 'CONNECTION_LOST' });
    }
    return false;
  }

  private async send(): Promise<void> {
    this.count += 1;
    const { recorder } = this;
    const name = `${this.login.account}-${this.count}`;
    const size = this.random.int(...sizes);
    const content = contentOf(this.random.int(1, 2 ** 31), size);
    const hash = hashOf(content);
    const id = this.begin({ op: 'sendFile', hash, size });
    for (let node = this.random.int(0, this.nodes.length); ; node = (node + 1) % this.nodes.length) {
      const sent = await this.attempt(node, name, content).catch(() => undefined);
      if (!sent) {
        await new Promise((resolve) => setTimeout(resolve, 200));
        continue;
      }
      this.kept.push({ ...sent, hash });
      recorder.end(id, { outcome: 'ok', reason: '' }, { file: sent.file, copies: sent.copies });
      return;
    }
  }

  /** Throws if the node can't do it now. */
  private async attempt(node: number, name: string, content: Buffer): Promise<Omit<Kept, 'hash'>> {
    const creation = { name, clientFileId: name, size: String(content.length) };
    const { file } = (await this.call(node, 'FileService/CreateFile', creation)) as Answer;
    if (!file.complete) {
      const offset = Number(file.storedBytes ?? 0);
      const body = new Uint8Array(content.subarray(offset));
      const response = await this.fetch(node, `/files/${file.id}?offset=${offset}`, { method: 'PUT', body });
      const answer = (await response.json()) as Partial<Answer>;
      if (!response.ok || !answer.file?.complete) throw new Error('the upload has been interrupted');
    }
    const folders = this.nodes.map(({ dataFolder }) => dataFolder);
    const copies = fileCopies(folders, file.id, content.length);
    const message = { username: this.username, clientMessageId: name, fileIds: [file.id] };
    const sent = (await this.call(node, 'MessageService/SendMessage', message)) as Sent;
    const { conversationId: conversation, seq } = sent.message;
    return { file: file.id, conversation, seq: Number(seq), copies };
  }

  private async call(node: number, method: string, body: object): Promise<unknown> {
    const response = await this.fetch(node, `/holdfast.v1.${method}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  }

  private async fetch(node: number, path: string, options: Options): Promise<Response> {
    const headers = { ...options.headers, authorization: `Bearer ${this.login.token}` };
    const signal = AbortSignal.timeout(patience);
    return fetch(`${this.nodes[node]?.webAddress ?? ''}${path}`, { ...options, headers, signal });
  }

  private begin(call: FileRequest): string {
    const { account, session } = this.login;
    return this.recorder.begin('files', -1, { ...call, account, session });
  }
}

/** The same bytes for the same seed. */
function contentOf(seed: number, size: number): Buffer {
  const content = Buffer.allocUnsafe(size);
  let state = seed;
  for (let i = 0; i < size; i += 1) {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    content[i] = state >>> 16;
  }
  return content;
}

function hashOf(content: Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

/** The reason in an error of Connect. */
function reasonIn(text: string): string {
  return /"reason":"([A-Z_]+)"/.exec(text)?.[1] ?? text.slice(0, 100);
}
