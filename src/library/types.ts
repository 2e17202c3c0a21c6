// The stable surface of holdfast/client. This file ships as its declarations, so it has only types and no imports.

/** `servers`: the web addresses of one or more nodes. */
export type ConnectOptions = { servers: readonly string[] } & (
  | { token: string }
  | { username: string; password: string }
);
export type Place = { conversationId: string; threadSeq?: number };
export type MessageRef = Place & { seq: number };
export type Message = MessageRef & {
  senderId: string;
  sender: string;
  text: string;
  createTime: number;
  files?: readonly { id: string; name: string; size: number }[];
};
export type Button = {
  id: string;
  label: string;
  value?: string;
  style?: 'primary' | 'danger';
  url?: string;
};
export type Press = MessageRef & { id: string; button: Button; accountId: string; username: string };
/** Sends with the same `id` are stored once, also across restarts. Default: a new id. */
export type SendOptions = { id?: string; buttons?: readonly Button[]; fileIds?: readonly string[] };
/** Save `cursor` after handling an event. `resync`: earlier events are no longer available. */
export type Event = { cursor: string } & (
  | { type: 'message' | 'messageChanged'; message: Message }
  | { type: 'press'; press: Press }
  | { type: 'resync' }
);
/** `presses` is for bots. A press is confirmed when the next event is requested. */
export type EventOptions = { cursor?: string | undefined; presses?: boolean; onConnected?: () => void };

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
  events(options?: EventOptions): AsyncIterable<Event>;
  /** Ends streams, requests, and a session that was opened by password. */
  close(): Promise<void>;
}

export declare function connect(options: ConnectOptions): Promise<Connection>;
