import type { BlobStore } from '../../../storage/blobs/blob-store.js';
import { noBlobs } from '../../../storage/blobs/no-blobs.js';
import { noPictures, type Pictures } from './pictures.js';

export type FileLimits = {
  /** Maximum size of a file in bytes. */
  readonly file: number;
  /** Maximum of all files of a person in bytes. */
  readonly person: number;
};

/** Where the content of files is stored, and what looks into it. */
export type FileOptions = {
  readonly contents: BlobStore;
  readonly pictures: Pictures;
  readonly limits: FileLimits;
};

export type FilesFeatureOptions = {
  /** Default: `noFiles`. */
  readonly files?: FileOptions;
};

export const noFiles: FileOptions = {
  contents: noBlobs,
  pictures: noPictures,
  limits: { file: 0, person: 0 },
};
