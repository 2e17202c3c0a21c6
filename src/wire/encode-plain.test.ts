import { create } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { describe, expect, it } from 'vitest';
import { HookEvent, HookSchema } from '../api/holdfast/v1/bot_pb.js';
import { IncidentEntrySchema, IncidentSchema, IncidentStatus } from '../api/holdfast/v1/incident_pb.js';
import { encodePlain, oneofOf } from './encode-plain.js';

describe('encodePlain', () => {
  it('converts numbers, times and names, and drops other properties', () => {
    const hook = { id: 'h', lastNumber: 7, createTime: 1_500, events: ['messages', 'group'], secret: 's' };
    expect(encodePlain(HookSchema, hook)).toStrictEqual({
      id: 'h',
      lastNumber: 7n,
      createTime: timestampFromMs(1_500),
      events: [HookEvent.MESSAGES, HookEvent.GROUP],
    });
  });

  it("accepts the API's own types", () => {
    const hook = { lastNumber: 7n, createTime: { seconds: 1n, nanos: 0 }, events: [HookEvent.GROUP] };
    expect(create(HookSchema, encodePlain(HookSchema, hook))).toEqual(create(HookSchema, hook));
  });

  it('leaves a missing time unset, and sends a time of 0', () => {
    const incident = { declareTime: 0, resolveTime: null, firstPageTime: undefined };
    expect(encodePlain(IncidentSchema, incident)).toStrictEqual({ declareTime: timestampFromMs(0) });
  });

  it('takes the case of a oneof from the type of a union', () => {
    const entry = { type: 'change', by: 'ann', status: 'resolved' };
    expect(encodePlain(IncidentEntrySchema, { ...entry, type: oneofOf(entry) })).toStrictEqual({
      by: 'ann',
      type: { case: 'change', value: { status: IncidentStatus.RESOLVED } },
    });
  });

  it('uses a hand-written encoder at any depth', () => {
    const entry = { type: { case: 'page', value: { message: { replyTo: 3 } } } };
    const own = {
      'holdfast.v1.Message': ({ replyTo }: { replyTo: number }) => ({ replyToSeq: BigInt(replyTo) }),
    };
    expect(encodePlain(IncidentEntrySchema, entry, own)).toStrictEqual({
      type: { case: 'page', value: { message: { replyToSeq: 3n } } },
    });
  });
});
