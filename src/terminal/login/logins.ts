import type { NodeEncryptionOptions } from '../../client-node/node-encryption.js';
import type { ChatClient } from '../../client/chat-client.js';
import type { Rewind, SavedSession, SessionIdentity } from '../../client/types.js';

/** The logins on this machine, which the command line manages. Methods throw StateError. */
export interface Logins {
  /** The folder for the data of all users. */
  readonly stateFolder: string;
  /** The user that the program was started for. */
  readonly wanted: string | undefined;
  /** The name of a new session in the list of sessions. */
  readonly deviceName: string;
  /** What people type to start this program. */
  readonly program: string;
  /** The session of the wanted user, or else the last one used. */
  find(): Promise<SavedSession | undefined>;
  /** A client that is not logged in, for these servers unless others were named. */
  anonymous(known?: readonly string[], rewind?: Rewind): ChatClient;
  /** A client for the session's servers, which saves the servers that it learns of. */
  clientOf(saved: SavedSession): Promise<ChatClient>;
  /** To be called before a login, which would be useless if it could not be saved. */
  requireWritable(username: string): Promise<void>;
  /** Saves the session, or ends it if that fails. */
  remember(saved: SavedSession): Promise<void>;
  /** Lets a signed-in client use encrypted conversations. */
  useEncryption(
    client: ChatClient,
    saved: SessionIdentity,
    options: Pick<NodeEncryptionOptions, 'onError' | 'timeout'>,
  ): void;
  /** Deletes the secret keys of a session that a server has ended. */
  forgetKeys(saved: SavedSession): Promise<void>;
  forget(saved: SessionIdentity): Promise<void>;
  /** Removes all data of a deleted account, including unsent messages. */
  forgetAccount(saved: SessionIdentity): Promise<void>;
}
