import type {
  IndexResponse,
  IndexedPart,
  IndexQuery,
  IndexWrite,
} from '../../features/messaging/search/search-index.js';

/** What the process of the index does, and its answers. */
export type IndexJobs = {
  readonly parts: {
    readonly input: readonly string[];
    readonly output: readonly (IndexedPart | undefined)[];
  };
  readonly write: { readonly input: readonly IndexWrite[]; readonly output: null };
  readonly find: {
    readonly input: { readonly query: IndexQuery; readonly isPatient: boolean };
    readonly output: IndexResponse;
  };
  readonly known: { readonly input: string; readonly output: readonly string[] };
  /** `input`: it is the first step. Returns whether it was the last one. */
  readonly merge: { readonly input: boolean; readonly output: boolean };
};

export type IndexJob = {
  readonly [Kind in keyof IndexJobs]: { readonly kind: Kind; readonly input: IndexJobs[Kind]['input'] };
}[keyof IndexJobs];

export type NumberedIndexJob = { readonly id: number; readonly job: IndexJob };

export type IndexJobResponse =
  /** `isNew`: the index was empty before. */
  | { readonly id: number; readonly output: IndexJobs[keyof IndexJobs]['output']; readonly isNew: boolean }
  | { readonly id: number; readonly error: string };
