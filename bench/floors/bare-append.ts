// The bare etcd transaction of a send: it compares the head's revision, and puts the message and the head.
// Its keys and values have the same length as those of the messages that the benchmark sends.
import { encodeHead } from '../../src/chat/membership/direct-heads.js';
import { plainMessage } from '../../src/chat/message-log/message-log.js';
import { tables } from '../../src/chat/tables/tables.js';
import {
  Compare_CompareResult,
  Compare_CompareTarget,
} from '../../src/cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { dataPrefix } from '../../src/storage/etcd/etcd-store.js';
import { text } from '../testbed/api.js';

const idLength = 22;

/** Sizes in bytes of what Holdfast stores for a send, in the middle of a run. */
export const stored = (() => {
  const id = 'c'.repeat(idLength);
  const createTime = Date.now();
  const message = {
    sender: 0,
    ordinal: 500,
    createTime,
    clientMessageId: 'message-100000',
    text,
    appended: null,
    mentions: [],
    event: '' as const,
    subjects: [],
    ...plainMessage,
  };
  const head = { seq: 1_000, lastTime: createTime, closed: false, counts: [500, 500], deletions: 0 };
  return {
    messageKey: dataPrefix.length + tables.message.key(id, 1_000).length,
    message: tables.message.encode(message).length,
    headKey: dataPrefix.length + tables.head.key(id).length,
    head: encodeHead(head).length,
  };
})();

/**
 * `number`: must differ for each message. `told`: uses keys that every node's feed follows, like those of a
 * conversation without subscribers. By default, no node's feed follows the keys.
 */
export function bareAppend(conversation: number, number: number, { told = false } = {}) {
  const head = told ? keyOfHead(conversation) : keyOf('h', conversation, stored.headKey);
  const message = told ? keyOfMessage(conversation, number) : keyOf('m', number, stored.messageKey);
  return {
    compare: [
      {
        // The comparison must only exist and succeed. Its values don't matter.
        result: Compare_CompareResult.LESS,
        target: Compare_CompareTarget.MOD,
        key: head,
        targetUnion: { case: 'modRevision' as const, value: 2n ** 62n },
      },
    ],
    success: [put(message, stored.message), put(head, stored.head)],
  };
}

function keyOf(kind: string, number: number, length: number): Buffer {
  return Buffer.from(`b/${kind}/${String(number).padStart(length - 4, '0')}`);
}

function keyOfHead(conversation: number): Buffer {
  return Buffer.concat([Buffer.from(dataPrefix), tables.head.key(idOf(conversation))]);
}

function keyOfMessage(conversation: number, number: number): Buffer {
  return Buffer.concat([Buffer.from(dataPrefix), tables.message.key(idOf(conversation), number)]);
}

/** An id with the length of a conversation's id. */
function idOf(conversation: number): string {
  return String(conversation).padStart(idLength, '0');
}

function put(key: Buffer, bytes: number) {
  return { request: { case: 'requestPut' as const, value: { key, value: Buffer.alloc(bytes, 'm') } } };
}
