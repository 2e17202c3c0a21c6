export type TargetFile = { readonly name: string; readonly size: number };

/** Where a repository is stored. Names are relative paths. All methods throw RepositoryError TARGET. */
export interface Target {
  /** For messages. Has no credentials. */
  readonly location: string;
  /** Atomic, and durable when it resolves. A crash can leave a file `NAME.part`. */
  put(name: string, bytes: Uint8Array): Promise<void>;
  /** The first `maxBytes` of a file; undefined if there is no such file. */
  get(name: string, maxBytes: number): Promise<Buffer | undefined>;
  /** All files in a folder and below it, in any order. A missing folder is empty. */
  list(folder: string): AsyncIterable<TargetFile>;
  /** Durable when it resolves. Ignores a missing file. */
  remove(name: string): Promise<void>;
}
