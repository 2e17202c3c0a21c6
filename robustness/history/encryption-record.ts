/** `all` and `sinceJoining` are channels with that history setting. */
export type EncryptedPlace = 'all' | 'sinceJoining' | 'direct';

/** `message`: the client_message_id. Without `text`, it is unreadable, and `state` says why. */
export type ReadMessage = { readonly message: string; readonly state: string; readonly text?: string };

type By = { readonly person: string; readonly device: string };
type In = { readonly place: EncryptedPlace };

/** No text is written twice, and no message is edited twice. */
export type EncryptionStep =
  | ({ readonly op: 'send' | 'edit'; readonly message: string; readonly text: string } & By & In)
  /** `list` returns the latest messages, `listAll` all of them, and `receive` one from a stream. */
  | ({ readonly op: 'list' | 'listAll' | 'receive'; readonly messages?: readonly ReadMessage[] } & By & In)
  /** `add` includes the sharing of the history. */
  | ({ readonly op: 'add' | 'remove' | 'leave'; readonly person: string } & In)
  /** `recover`: the device gets the person's current keys. The first device creates them. */
  | ({ readonly op: 'recover' | 'signOut' | 'revoke' | 'restart' | 'replaceDehydrated' } & By)
  /** The device replaces the person's identity. */
  | ({ readonly op: 'reset'; readonly stolen?: string } & By)
  /** The device was asked about a member. `identity`: how many the member had before the one shown; -1: it isn't theirs. */
  | ({
      readonly op: 'decide';
      readonly about: string;
      readonly standing: string;
      readonly identity: number;
    } & By &
      In)
  /** All ciphertexts were tried with the device's keys. `opened`: the texts that came out. */
  | ({ readonly op: 'probe'; readonly opened?: readonly string[] } & By & In)
  /** The library has reported a failure in the background. */
  | ({ readonly op: 'error' } & By)
  | { readonly op: 'backUp' | 'restore' | 'finish' };

/** A step with all of its attempts, from `start` to `at`. One with a `failure` may still take effect. */
export type EncryptionRecord = EncryptionStep & {
  readonly type: 'encryption';
  readonly start: number;
  readonly at: number;
  readonly failure?: string;
};
