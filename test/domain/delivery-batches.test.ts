import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import type { Taker } from '../../src/chat/delivery/delivery.js';
import type { Event } from '../../src/chat/context/types.js';
import { Subscriber, say, startChat } from '../testkit/domain/test-chat.js';

test.each(['at once', 'later'])(
  'a taker that pulls %s gets all of a commit, and resumes from each token',
  async (pulls) => {
    const { chat, join } = await startChat();
    const [ann, ben] = [await join('ann'), await join('ben')];
    await say(chat, ann, 'ben', 'hello');
    const stream = chat.delivery.subscribe(ben, { cursors: new Map(), resumeToken: '' });
    onTestFinished(() => void stream.return());
    await stream.next();
    await stream.next();
    const seen: { text: string; resumeToken: string }[] = [];
    const taker: Taker<Event> = {
      resolve: ({ value }) => {
        if (!value) return;
        const { body, resumeToken } = value;
        if (body.type === 'message') seen.push({ text: body.message.text, resumeToken });
        if (pulls === 'at once') stream.take(taker);
        else void setImmediate().then(() => stream.take(taker));
      },
      reject: (error) => expect.unreachable(String(error)),
    };
    stream.take(taker);
    const texts: string[] = [];
    for (const burst of [
      ['a', 'b', 'c', 'd'],
      ['e', 'f', 'g', 'h'],
    ]) {
      await Promise.all(burst.map((text) => say(chat, ann, 'ben', text)));
      texts.push(...burst);
      await expect.poll(() => seen.map(({ text }) => text)).toEqual(texts);
    }
    for (const [i, { resumeToken }] of seen.entries()) {
      const resumed = new Subscriber(chat, ben, { resumeToken });
      await resumed.caughtUp();
      expect(resumed.texts()).toEqual(texts.slice(i + 1));
      resumed.close();
    }
  },
);
