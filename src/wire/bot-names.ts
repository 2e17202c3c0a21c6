import { BotReach, BotScope, HookEvent } from '../api/holdfast/v1/bot_pb.js';
import type { BotReach as Reach, BotScope as Scope, HookEvent as Event } from '../model/bots.js';
import { Names } from './names.js';

// Like names.ts, for bots.

export const scopeNames = new Names<Scope, BotScope>({
  post: BotScope.POST,
  read: BotScope.READ,
  write: BotScope.WRITE,
  manage: BotScope.MANAGE,
});

export const eventNames = new Names<Event, HookEvent>({
  messages: HookEvent.MESSAGES,
  changes: HookEvent.CHANGES,
  group: HookEvent.GROUP,
  escalations: HookEvent.ESCALATIONS,
  buttons: HookEvent.BUTTONS,
});

export const reachNames = new Names<Reach, BotReach>({ home: BotReach.HOME, all: BotReach.ALL });
