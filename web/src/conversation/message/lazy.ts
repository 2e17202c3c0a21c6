import { lazy } from '../../ui/lazy/lazy-component.js';

const chunk = async () => import('./message-chunk.js');

export const HoverBar = lazy(async () => (await chunk()).HoverBar);
export const MessageMenu = lazy(async () => (await chunk()).MessageMenu);
export const MessageQuote = lazy(async () => (await chunk()).MessageQuote);
export const BotButtons = lazy(async () => (await import('../interactions/bot-buttons.js')).BotButtons);
export const Reactions = lazy(async () => (await chunk()).Reactions);
export const ReadReceipt = lazy(async () => (await chunk()).ReadReceipt);
export const PendingMenu = lazy(async () => (await chunk()).PendingMenu);
