import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { BotSchema, BotTokenSchema, HookSchema } from '../../api/holdfast/v1/bot_pb.js';
import type { Bot, BotToken, Hook } from '../../model/bots.js';
import { eventNames, reachNames, scopeNames } from '../../wire/bot-names.js';

export function encodeBot({
  createTime,
  commands,
  tokens,
  hooks,
  ...bot
}: Bot): MessageInitShape<typeof BotSchema> {
  const lists = { commands: [...commands], tokens: tokens.map(encodeToken), hooks: hooks.map(encodeHook) };
  return { ...bot, ...lists, createTime: timestampFromMs(createTime) };
}

export function encodeToken({
  id,
  scope,
  label,
  createTime,
  urgentAlerts = false,
  urgent = false,
  reach = 'home',
}: BotToken): MessageInitShape<typeof BotTokenSchema> {
  return {
    id,
    scope: scopeNames.valueOf(scope),
    reach: reachNames.valueOf(reach),
    label,
    urgentAlerts,
    urgent,
    createTime: timestampFromMs(createTime),
  };
}

export function encodeHook({
  events,
  createTime,
  lastNumber,
  ...hook
}: Hook): MessageInitShape<typeof HookSchema> {
  return {
    ...hook,
    events: events.map((one) => eventNames.valueOf(one)),
    createTime: timestampFromMs(createTime),
    lastNumber: BigInt(lastNumber),
  };
}
