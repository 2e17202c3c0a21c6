// Presses of buttons, ephemeral replies and slash commands. Times are milliseconds since 1970.
import type { Button } from './content.js';

export const interactionLimits = {
  maxButtons: 25,
  maxLabelLength: 75,
  maxIdLength: 255,
  maxValueLength: 2_000,
  maxUrlLength: 3_000,
  maxConfirmTitleLength: 100,
  maxConfirmTextLength: 300,
  /** All texts of one message's buttons together. */
  maxButtonBytes: 8_192,
  /** Unconfirmed ones, for each bot. */
  maxPresses: 500,
  maxPressesOfPerson: 50,
  /** For each person. A further one replaces the oldest. */
  maxReplies: 50,
  /** Milliseconds for which presses and replies are kept. */
  lifetime: 86_400_000,
  maxCommands: 50,
  maxDescriptionLength: 100,
};

export type PressRequest = {
  readonly conversationId: string;
  /** Either this or `ephemeralId`. */
  readonly seq?: number | undefined;
  readonly ephemeralId?: string | undefined;
  readonly buttonId: string;
  /** The button's `rowId`, if it has one. */
  readonly rowId?: string | undefined;
  /** The same for a retry. */
  readonly clientPressId: string;
};

export type ButtonPress = {
  readonly id: string;
  readonly conversationId: string;
  /** 0 for a button of an ephemeral reply. */
  readonly seq: number;
  readonly ephemeralId?: string;
  readonly threadSeq?: number;
  readonly button: Button;
  /** Who has pressed it. */
  readonly accountId: string;
  readonly username: string;
  readonly pressTime: number;
};

/** A bot's text that only one person sees. */
export type EphemeralReply = {
  readonly id: string;
  readonly conversationId: string;
  readonly threadSeq?: number;
  readonly botId: string;
  /** The bot's username. */
  readonly bot: string;
  readonly text: string;
  readonly buttons: readonly Button[];
  readonly createTime: number;
  readonly expireTime: number;
};

export type EphemeralPost = {
  readonly conversationId: string;
  /** The recipient. */
  readonly accountId: string;
  readonly threadSeq?: number | undefined;
  readonly text: string;
  readonly buttons?: readonly Button[] | undefined;
  /** The same for a retry. */
  readonly clientReplyId: string;
};

export type EphemeralChange = Pick<EphemeralPost, 'accountId' | 'text' | 'buttons'> & { readonly id: string };

/** `accountId`: the recipient, if a bot calls. */
export type EphemeralTarget = { readonly id: string; readonly accountId?: string | undefined };

/** `name` has no slash. */
export type CommandInput = { readonly name: string; readonly description: string };

/** `bot`: its username. */
export type SlashCommand = CommandInput & { readonly botId: string; readonly bot: string };
