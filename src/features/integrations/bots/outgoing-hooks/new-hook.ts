import { ChatError } from '../../../../chat/errors/chat-error.js';
import { commandPattern, hookEvents, type HookSettings } from '../../../../model/bots.js';
import { botReasons } from '../reasons.js';
import type { HookClient } from './hook-client.js';

/** A hook that has sent nothing yet, and has no trouble. */
export const freshHook = {
  lastNumber: 0,
  queue: [],
  failTime: 0,
  retryTime: 0,
  problem: '',
  stopped: false,
  botRun: 0,
  botTime: 0,
} as const;

/** The settings in the form that is stored. Throws a refusal for invalid ones. */
export function checkedHook(hookClient: HookClient, { url, withBots, ...wish }: HookSettings): HookSettings {
  const command = wish.command.replace(/^\//, '');
  const events = hookEvents.filter((one) => wish.events.includes(one));
  if ((wish.command === '') === (events.length === 0)) throw new ChatError(botReasons.HOOK_EVENTS_INVALID);
  if (wish.command !== '' && !commandPattern.test(command))
    throw new ChatError(botReasons.HOOK_COMMAND_INVALID);
  if (!hookClient.accepts(url)) throw new ChatError(botReasons.HOOK_URL_INVALID);
  return { url, events, command, withBots: withBots && command === '' };
}
