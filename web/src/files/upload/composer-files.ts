import type { WaitingFile } from '../../../../src/client/outbox/outbox-files.js';

/** The files that are chosen for the next message. */
export type ComposerFiles = {
  /** Catches up with other tabs. True if one of them has sent, removed or replaced a file. */
  readonly refresh: () => boolean;
  /** Takes them out for the message. `files` resolves once the browser has stored them. */
  readonly take: () => { readonly files: Promise<readonly WaitingFile[]>; readonly putBack: () => void };
};

/** The ways in which the composer adds files. */
export type FileSources = {
  readonly add: (files: readonly File[]) => void;
  readonly choose: () => void;
  readonly record: () => void;
};
