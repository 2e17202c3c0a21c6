import { listAvailableBots } from './list-available-bots.js';
import { addBot } from './add-bot.js';
import { updateBot } from './update-bot.js';
import type { Route } from '../../rpc/route.js';
import { createBotToken } from './create-bot-token.js';
import { createBot } from './create-bot.js';
import { createHook } from './create-hook.js';
import { deleteHook } from './delete-hook.js';
import { listBots } from './list-bots.js';
import { removeBot } from './remove-bot.js';
import { resumeHook } from './resume-hook.js';
import { revokeBotToken } from './revoke-bot-token.js';

/** The methods of BotService. */
export const botRoutes: readonly Route[] = [
  createBot,
  listBots,
  removeBot,
  createBotToken,
  revokeBotToken,
  createHook,
  deleteHook,
  resumeHook,
  updateBot,
  addBot,
  listAvailableBots,
];
