// The stable surface of holdfast/client. This file ships as its declarations, so it has only types and no imports.

export type ConnectOptions = {
  /** The web addresses of one or more nodes. The others are discovered. */
  servers: readonly string[];
  /** Milliseconds for which a request is retried, or Infinity. Default: 15,000. */
  patience?: number;
} & ({ token: string } | { username: string; password: string });
export type Place = { conversationId: string; threadSeq?: number };
export type MessageRef = Place & { seq: number };
export type Message = MessageRef & {
  senderId: string;
  sender: string;
  text: string;
  /** Milliseconds since 1970. */
  createTime: number;
  /** If true, `text` is empty. */
  deleted: boolean;
  files?: readonly { id: string; name: string; size: number }[];
};
export type Button = {
  id: string;
  label: string;
  value?: string;
  style?: 'primary' | 'danger';
  url?: string;
};
/** `seq` is 0 for a button of an ephemeral reply. */
export type Press = MessageRef & { id: string; button: Button; accountId: string; username: string };
/** Sends to a conversation with the same `id` are stored once, also across restarts. Default: a new id. */
export type SendOptions = { id?: string; buttons?: readonly Button[]; fileIds?: readonly string[] };
/** Save `cursor` after handling an event. `resync`: earlier events are no longer available. */
export type Event = { cursor: string } & (
  | { type: 'message' | 'messageChanged'; message: Message }
  | { type: 'press'; press: Press }
  | { type: 'messageDeleted'; conversationId: string; seqs: readonly number[] }
  | { type: 'resync'; conversationId: string | undefined }
);
export type EventOptions = {
  /** Default: from the first connection on. */
  cursor?: string | undefined;
  /** For bots. A press is confirmed when the next event is requested. */
  presses?: boolean;
  /** Called after each connection, with a cursor that can be saved. Events wait for a promise that it returns. */
  onConnected?: (cursor: string) => unknown;
};

/** Why a request failed. */
export declare class ClientError extends Error {
  private constructor();
  /** Stable, such as 'SESSION_ENDED': see docs/api/errors.md. */
  readonly reason: string;
}

export interface Connection {
  /** `to`: '#handle', a username, or the place of a message. */
  send(to: string | Place, text: string, options?: SendOptions): Promise<Message>;
  reply(to: MessageRef, text: string, options?: SendOptions): Promise<Message>;
  replyEphemeral(to: Message | Press, text: string, options?: Omit<SendOptions, 'fileIds'>): Promise<void>;
  edit(message: MessageRef, text: string, options?: Pick<SendOptions, 'buttons'>): Promise<Message>;
  react(message: MessageRef, emoji: string, options?: { remove?: boolean }): Promise<void>;
  /** Returns an id for `fileIds`. */
  upload(name: string, content: Blob): Promise<string>;
  download(message: MessageRef, fileId: string): AsyncIterable<Uint8Array>;
  /** Replaces the bot's suggested slash commands. `name` has no slash. */
  setCommands(commands: readonly { name: string; description: string }[]): Promise<void>;
  events(options?: EventOptions): AsyncIterable<Event>;
  /** Ends streams, requests, and a session that was opened by password. */
  close(): Promise<void>;
}

export declare function connect(options: ConnectOptions): Promise<Connection>;
