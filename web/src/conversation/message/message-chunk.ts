// The components of a message that load together, after the first page.
export { HoverBar } from './hover-bar.js';
export { MessageMenu } from './message-menu.js';
export { MessageQuote } from './message-quote.js';
export { Reactions } from '../reactions/reactions.js';
export { ReadReceipt } from './read-receipt.js';
export { PendingMenu } from './pending-menu.js';
