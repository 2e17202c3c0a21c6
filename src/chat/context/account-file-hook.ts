import type { Caller } from './types.js';

/** The person whom an account file describes. */
export type FileOwner = {
  readonly accountId: string;
  readonly isGuest: boolean;
  /** Undefined if the file is for an administrator. */
  readonly caller: Caller | undefined;
};

/** For lines of an account file that need more than the `accountExport` of a table. */
export type AccountFileHook = {
  /** As in `AccountExport`. */
  readonly position: number;
  lines(owner: FileOwner): Promise<readonly object[]>;
};
