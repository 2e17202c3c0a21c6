import type { Kinds, PageRequest } from '../context/types.js';

/** `pinnedFirst`: lists pinned conversations before all others. */
export type ListRequest = PageRequest & { readonly kinds?: Kinds; readonly pinnedFirst?: boolean };

export type MarkReadRequest = {
  readonly conversationId: string;
  readonly seq: number;
  readonly threads?: boolean;
  /** A newer mark from a message stays. Default: the current version. */
  readonly markVersion?: number | undefined;
};
