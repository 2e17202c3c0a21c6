/** Where one account's keys are stored on this device. All tabs or processes of the account share it. */
export interface DeviceStore {
  /**
   * Waits until no other tab or process uses the store, and returns the function that releases it. Two writers at once
   * would encrypt different messages with the same key.
   */
  lock(signal: AbortSignal): Promise<() => Promise<void>>;
  get(name: string): Promise<string | undefined>;
  /** Resolves once the value is on the disk, unless it `mayBeLost`. Undefined removes it. */
  set(name: string, value: string | undefined, options?: { readonly mayBeLost: boolean }): Promise<void>;
  /** Makes the library's IndexedDB database current, and returns its name. The database is closed at this point. */
  loadDatabase(): Promise<string>;
  /** Resolves once the database is on the disk. */
  saveDatabase(): Promise<void>;
  deleteDatabase(): Promise<void>;
}

/** What the device finds out about a file, because servers can't. */
export type ExaminedFile = {
  /** Without private details, such as the place where a photo was taken. */
  readonly bytes: Uint8Array;
  readonly type: string;
  /** 0: unknown. */
  readonly width: number;
  readonly height: number;
  /** Images that fit into squares of 320 and 1,280 pixels. */
  readonly previews?: { readonly small: Uint8Array; readonly large: Uint8Array } | undefined;
};

/** What encryption needs from a browser or from Node.js. */
export type EncryptionHost = {
  readonly store: DeviceStore;
  examine(file: {
    readonly name: string;
    readonly bytes: Uint8Array;
    readonly keepDetails: boolean;
  }): Promise<ExaminedFile>;
  /** Called with the cause when messages become 'unavailable', or when work in the background fails. */
  onError(error: unknown): void;
};

/**
 * For a session that has ended. It removes all secrets, but keeps whom the user trusts and who has left each
 * conversation, because a server can end a session at any time. The caller holds the lock.
 */
export async function deleteKeys(store: DeviceStore): Promise<void> {
  for (const name of ['device', 'uploads', 'stamp']) await store.set(name, undefined);
  await store.deleteDatabase();
}
