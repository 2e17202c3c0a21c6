import assert from 'node:assert/strict';
import { CommitRequestSchema, CommitResponseSchema } from '../../src/api/holdfast/internal/v1/node_pb.js';
import { ContentSchema } from '../../src/api/holdfast/v1/content_pb.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { checkContent, newContent } from '../../src/chat/message-log/message-content.js';
import { isStoredContent } from '../../src/chat/tables/stored-content.js';
import { sendOperation } from '../../src/chat/writer/append-request.js';
import type { ContentInput } from '../../src/model/content/content.js';
import { fallbackText, replacesText } from '../../src/model/content/fallback.js';
import { legacyContent } from '../../src/model/content/legacy.js';
import { fromMarkdown, withProse } from '../../src/model/markup/from-markdown.js';
import { firstWords } from '../../src/model/markup/plain-text.js';
import { decodeBinary, encodeBinary } from '../../src/platform/protobuf/binary.js';
import { decodeOperationOutcome } from '../../src/node/forwarding/forwarded-operations.js';
import { ForwardingHandler } from '../../src/node/forwarding/forwarding-handler.js';
import { nonceBytes, proofOf } from '../../src/node/forwarding/node-proof.js';
import { parseBinary } from '../../src/rpc/parse-request.js';
import { decodeContentInput, encodeContent } from '../../src/wire/content.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { anyValue, mutate } from './mutator.js';
import type { Target } from './target.js';

const inputs: readonly ContentInput[] = [
  { type: 'poll', question: 'When?', single: true, options: [{ text: 'now' }, { id: 2, text: 'later' }] },
  { type: 'call', video: true, outcome: 'completed', seconds: 61 },
  { type: 'urgent', mode: 'each', to: ['ann'] },
  { type: 'buttons', buttons: [{ id: 'a', label: 'Open', url: 'https://a.example', style: 'danger' }] },
];
const contents = inputs.map((input) => encodeBinary(ContentSchema, encodeContent(input)));

const content: Target = {
  name: 'message content',
  run(random) {
    try {
      const input = decodeContentInput(parseBinary(ContentSchema, mutate(random, contents)));
      if (input) checkContent(input);
      if (!replacesText(input)) return;
      assert.ok(isStoredContent(newContent(input)));
      const text = fallbackText(input);
      assert.equal(legacyContent({ text })?.type, input.type);
      legacyContent({ text: mutate(random, [Buffer.from(text)]).toString() });
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
    }
  },
};

const markdown: Target = {
  name: 'imported Markdown',
  run(random) {
    const sample = Buffer.from(
      '*a* **b** `*c*` [*d*](https://e.example/*f*)\n> - [x] g\n```\nh\n```\n|i|\n|-|',
    );
    const text = mutate(random, [sample]).toString();
    assert.equal(fromMarkdown(text).replaceAll('_', '*'), text.replaceAll('_', '*'));
    assert.equal(withProse(text, String), text);
    assert.ok(firstWords(text, 20).isWellFormed());
  },
};

export async function chatTargets(): Promise<Target[]> {
  return [content, markdown, await acknowledgements(), await operations()];
}

async function acknowledgements(): Promise<Target> {
  const { chat, join } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const token = await chat.acknowledgeTokens.issue(ben.accountId, await say(chat, ann, 'ben', 'not urgent'));
  return {
    name: 'acknowledgement tokens',
    run: async (random) =>
      assert.equal(
        await chat.acknowledgeTokens.redeem(mutate(random, [Buffer.from(token)]).toString()),
        false,
      ),
  };
}

/** A node may write anything, so the only demand is that each operation gets an outcome or ends its stream. */
async function operations(): Promise<Target> {
  const { chat, join } = await startChat();
  const [{ accountId }] = [await join('ann'), await join('ben')];
  const { conversationId } = await say(chat, { accountId, sessionId: '' }, 'ben', 'hi');
  const types = [
    'append',
    'edit',
    'closePoll',
    'amend',
    'answerUrgent',
    'delete',
    'react',
    'vote',
    'pin',
    'group',
  ];
  const sender = { accountId, folded: 'ann' };
  const send = sendOperation({
    sender,
    text: 'hi',
    clientMessageId: '',
    mentioned: [],
    opening: undefined,
    knownSeq: undefined,
  });
  const fields = { ...send, seq: 1, seqs: [2], kept: [], emoji: '👍' };
  const target = { commit: () => assert.fail('no commit is forwarded'), writer: () => chat.executeForwarded };
  const nonce = Buffer.alloc(nonceBytes);
  let epoch = 0;
  return {
    name: 'forwarded operations',
    async run(random) {
      const sent: Buffer[] = [];
      const responses = () => sent.map((bytes) => decodeBinary(CommitResponseSchema, bytes));
      const handler = new ForwardingHandler(target, 'secret', (bytes) => sent.push(bytes));
      handler.take(encodeBinary(CommitRequestSchema, { nonce }));
      const proof = proofOf('secret', 'giver', nonce, responses()[0]?.nonce ?? nonce);
      const json = JSON.stringify(
        {
          ...fields,
          type: random.pick(types),
          clientMessageId: `${random.fraction()}`,
          [random.pick(Object.keys(fields))]: anyValue(random),
        },
        (_, value: unknown) => (typeof value === 'bigint' ? Number(value) : value),
      );
      const operation = random.below(2) === 0 ? json : mutate(random, [Buffer.from(json)]).toString();
      const forwarded = { conversationId, operation, epoch, expires: Infinity };
      try {
        handler.take(encodeBinary(CommitRequestSchema, { proof, operations: [forwarded] }));
      } catch (error) {
        if (error instanceof SyntaxError) return;
        throw error;
      }
      await handler.finish();
      const [outcome] = responses().flatMap(({ operationOutcomes }) => operationOutcomes);
      assert.ok(outcome);
      ({ epoch } = decodeOperationOutcome(outcome));
    },
  };
}
