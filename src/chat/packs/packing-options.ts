export type PackingOptions = {
  /** False: no further messages are packed. Existing packs are still rewritten after deletions. Default: true. */
  readonly enabled?: boolean;
  /** Number of a conversation's last messages that stay in the store until they are old. Default: 2,000. */
  readonly keep?: number;
  /** Milliseconds between two looks at all conversations. Default: 1 hour. */
  readonly interval?: number;
  /** Milliseconds for which a replaced file stays, for backups that have begun before. Default: 6 hours. */
  readonly keepReplaced?: number;
  /** Milliseconds between two looks at the conversations that grow. Default: 20 s, or `interval` if that is less. */
  readonly poll?: number;
  /** While people send messages, the work rests this many times as long as it takes. Default: 9. */
  readonly gentleness?: number;
  /** Whether the files of packs are in a bucket. Default: false. */
  readonly inBucket?: boolean;
  /** Whether this node does the work. It does no harm if two nodes do. Default: always. */
  readonly isMyTurn?: () => boolean;
  /** Whether the store is short of space. Default: never. */
  readonly isShort?: () => Promise<boolean>;
};
