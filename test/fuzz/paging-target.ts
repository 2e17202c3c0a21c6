import { expect } from 'vitest';
import { callbackPaths } from '../../src/adapters/phones/callback-origins.js';
import { Phones } from '../../src/adapters/phones/phones.js';
import { twilioSignature } from '../../src/adapters/phones/twilio-signature.js';
import { recordingCallbacks } from '../testkit/server/paging-node.js';
import { mutate } from './mutator.js';
import type { Target } from './target.js';

const url = 'http://127.0.0.1:1';
const twilio = { url, accountSid: 'AC1', authToken: 'secret', from: '+15005550006', sms: true, voice: true };
const { receiver } = new Phones({ twilio, callbacks: true }, () => ({ webServers: [url] }));
const form = Buffer.from(
  'AccountSid=AC1&From=%2B15005550100&Body=a%3Cb&Digits=1&CallStatus=failed&ErrorCode=13224',
);
const targets = [callbackPaths.sms, `${callbackPaths.key}a.b`, `${callbackPaths.status}a.b`];

/** Damaged callbacks, with and without a valid signature. Nothing is sent. */
export const pagingTarget: Target = {
  name: 'paging callbacks',
  run: async (random) => {
    const [target, body] = [random.pick(targets), mutate(random, [form]).toString()];
    const isSigned = random.below(2) === 0;
    const signature = isSigned ? twilioSignature('secret', url + target, new URLSearchParams(body)) : body;
    const events: unknown[][] = [];
    const { status } = await receiver.receive({ target, body, signature }, recordingCallbacks(events));
    expect(isSigned ? [200, 400, 403] : [403]).toContain(status);
    if (status !== 200) expect(events).toEqual([]);
  },
};
