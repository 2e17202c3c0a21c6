/** Records about the group that is busy through all nodes. */
export type BusyRequest =
  /** A client makes its first attempts on one connection, without waiting for responses. Retries go to any node. */
  | { readonly op: 'pipelinedSend'; readonly id: string; readonly isRetry: boolean }
  /** `flag`: names a reaction, a pin or a membership. It is off at first, and only one client changes it. */
  | { readonly op: 'setFlag'; readonly flag: string; readonly on: boolean }
  /** A membership is read by its member, who asks for the group's messages. CONVERSATION_NOT_FOUND then means off. */
  | { readonly op: 'readFlag'; readonly flag: string }
  /** After the faults. */
  | { readonly op: 'readBusyGroup' };

export type BusyResult = {
  /** The number of the sent message. */
  readonly sentAs?: number;
  readonly on?: boolean;
  /** All messages of the group, without its events. */
  readonly stored?: readonly { readonly id: string; readonly seq: number }[];
};
