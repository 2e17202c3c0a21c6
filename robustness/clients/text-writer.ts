import { timestampMs } from '@bufbuild/protobuf/wkt';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import type { SearchRequest, SearchResult } from '../history/search-record.js';
import type { Random } from '../random.js';
import type { Login } from './caller.js';
import type { CallOptions, NodeConnection } from './node-connection.js';
import { rareText, type RareText } from './rare-texts.js';
import { endOf, type Recorder } from './recorder.js';

const weights = { write: 10, replace: 8, delete: 3, admission: 2 };
/** Milliseconds that one attempt may take, and between two of them. */
const deadline = 6_000;
const pause = 200;
/** Attempts after which a call will never succeed. Filling the store, the longest fault, takes half a minute. */
const tries = 500;

type Written = { readonly message: string; readonly conversation: string; readonly seq: bigint };

export type WriterSetup = {
  readonly recorder: Recorder;
  readonly random: Random;
  readonly username: string;
  readonly login: Login;
  /** Id of a group of the writer. */
  readonly group: string;
  /** Username of somebody who is added to the group and removed from it. */
  readonly reader: string;
};

/**
 * Writes, edits and deletes messages with words that are easy to recognise, for searches. Makes one change after the
 * other, each with as many attempts as it takes, so that the order of the changes is known.
 */
export class TextWriter {
  /** All texts, including those that are gone. */
  readonly texts: RareText[] = [];
  private readonly written: (Written & { text: RareText })[] = [];
  private readerIsIn = false;
  private count = 0;

  constructor(private readonly setup: WriterSetup) {}

  /** Makes a random change. Returns texts that have appeared or disappeared with it. */
  async act(): Promise<readonly RareText[]> {
    const { random } = this.setup;
    const kind = random.weighted(weights);
    if (kind === 'admission') return this.admitOrExpel();
    const [first] = this.written;
    if (kind === 'write' || !first) return this.write();
    const one = random.pick(this.written);
    if (kind === 'replace') return this.replace(one);
    this.written.splice(this.written.indexOf(one), 1);
    const { message, conversation, seq, text } = one;
    await this.persist({ op: 'deleteText', message }, async (node, options) => {
      const request = { conversationId: conversation, seqs: [seq], forEveryone: true };
      await node.call(MessageService.method.deleteMessages, request, options);
      return {};
    });
    return [text];
  }

  private async write(): Promise<readonly RareText[]> {
    const { random, group, username } = this.setup;
    const text = this.next();
    const message = `text-${this.count}`;
    const place = random.chance(0.5) ? 'group' : 'alone';
    const target =
      place === 'group'
        ? { case: 'conversationId' as const, value: group }
        : { case: 'username' as const, value: username };
    await this.persist({ op: 'writeText', message, place, text: text.text }, async (node, options) => {
      const request = { target, text: text.text, clientMessageId: message };
      const { message: sent } = await node.call(MessageService.method.sendMessage, request, options);
      if (!sent?.createTime) throw new Error('a message was sent and not returned');
      this.written.push({ message, conversation: sent.conversationId, seq: sent.seq, text });
      return { time: timestampMs(sent.createTime) };
    });
    return [text];
  }

  private async replace(one: Written & { text: RareText }): Promise<readonly RareText[]> {
    const { message, conversation, seq, text: before } = one;
    const after = this.next();
    const clientEditId = `edit-${this.count}`;
    one.text = after;
    await this.persist({ op: 'replaceText', message, text: after.text }, async (node, options) => {
      const request = { conversationId: conversation, seq, text: after.text, clientEditId };
      await node.call(MessageService.method.editMessage, request, options);
      return {};
    });
    return [before, after];
  }

  private async admitOrExpel(): Promise<readonly RareText[]> {
    const { random, group, reader } = this.setup;
    const { addMembers, removeMember } = ConversationService.method;
    this.readerIsIn = !this.readerIsIn;
    if (this.readerIsIn) {
      await this.persist({ op: 'admitReader' }, async (node, options) => {
        await node.call(addMembers, { conversationId: group, usernames: [reader] }, options);
        return {};
      });
    } else {
      await this.persist({ op: 'expelReader' }, async (node, options) => {
        await node.call(removeMember, { conversationId: group, username: reader }, options);
        return {};
      });
    }
    const inGroup = this.written.filter(({ conversation }) => conversation === group);
    return random.pickSome(inGroup, 2).map(({ text }) => text);
  }

  private next(): RareText {
    this.count += 1;
    const text = rareText(this.count, this.setup.random);
    this.texts.push(text);
    return text;
  }

  /** Records all attempts as one call. */
  private async persist(
    call: SearchRequest,
    attempt: (node: NodeConnection, options: CallOptions) => Promise<SearchResult>,
  ): Promise<void> {
    const { recorder, random, login } = this.setup;
    const { account, session, token } = login;
    const id = recorder.begin('writer', -1, { ...call, account, session });
    for (let left = tries; ; left -= 1) {
      try {
        const node = recorder.connection(random.int(0, recorder.nodeCount));
        recorder.end(id, { outcome: 'ok', reason: '' }, await attempt(node, { token, deadline }));
        return;
      } catch (error) {
        const { reason } = endOf(error);
        // An earlier attempt has removed the reader.
        if (call.op === 'expelReader' && reason === 'MEMBER_NOT_FOUND') {
          recorder.end(id, { outcome: 'ok', reason });
          return;
        }
        if (left === 0) throw new Error(`${call.op} fails again and again: ${reason}`, { cause: error });
      }
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }
}
