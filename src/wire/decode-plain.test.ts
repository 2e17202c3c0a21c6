import { create } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { describe, expect, it } from 'vitest';
import { BotSchema, HookEvent, HookSchema } from '../api/holdfast/v1/bot_pb.js';
import { IncidentChangeSchema, IncidentResponderSchema } from '../api/holdfast/v1/incident_pb.js';
import { UrgentReach, UrgentRecipientSchema } from '../api/holdfast/v1/urgent_pb.js';
import { decodePlain, ifSet, omitted } from './decode-plain.js';

/** An enum value that only a newer server knows. */
const newer = Number('99');

describe('decodePlain', () => {
  it('converts 64-bit integers, times and enums', () => {
    const hook = create(HookSchema, { lastNumber: 7n, createTime: timestampFromMs(1_500) });
    expect(decodePlain(HookSchema, hook)).toMatchObject({ lastNumber: 7, createTime: 1_500 });
    const recipient = create(UrgentRecipientSchema, { reach: UrgentReach.QUIET_HOURS });
    expect(decodePlain(UrgentRecipientSchema, recipient).reach).toBe('quietHours');
  });

  it('leaves out unset fields, and keeps an optional one that is set but empty', () => {
    expect(decodePlain(IncidentResponderSchema, undefined)).toStrictEqual({ username: '' });
    const change = create(IncidentChangeSchema, { lead: '' });
    expect(decodePlain(IncidentChangeSchema, change)).toStrictEqual({ declared: false, lead: '' });
  });

  it('leaves out an unknown enum value, unless the field has a default', () => {
    const change = create(IncidentChangeSchema, { severity: newer, status: newer });
    const decoded = decodePlain(IncidentChangeSchema, change, { severity: 'major' });
    expect(decoded).toStrictEqual({ declared: false, severity: 'major' });
    const hook = create(HookSchema, { events: [newer, HookEvent.GROUP] });
    expect(decodePlain(HookSchema, hook).events).toEqual(['group']);
  });

  it('applies the rules, also in nested messages', () => {
    const bot = create(BotSchema, { username: 'ci', available: true, hooks: [{ id: 'h' }] });
    const decoded = decodePlain(BotSchema, bot, {
      accountId: omitted,
      username: (name) => `@${name}`,
      createTime: null,
      commands: ifSet,
      reads: ifSet,
      tokens: () => undefined,
      hooks: { createTime: 0 },
      available: ifSet,
      displayName: ifSet,
    });
    expect(decoded).toStrictEqual({
      username: '@ci',
      createTime: null,
      hooks: [expect.objectContaining({ id: 'h', createTime: 0 })],
      available: true,
      external: false,
    });
  });

  it('orders the keys as they are declared', () => {
    const decoded = decodePlain(UrgentRecipientSchema, undefined);
    expect(Object.keys(decoded)).toEqual(['accountId', 'username', 'step', 'asOwner', 'addedLater']);
  });
});
