import { BlobError, type BlobStore } from './blob-store.js';

const refuse = async () => Promise.reject(new BlobError('UNAVAILABLE', 'this server does not store files'));

/** For programs that use the domain without files. */
export const noBlobs: BlobStore = {
  put: refuse,
  read: () => ({ [Symbol.asyncIterator]: () => ({ next: refuse }) }),
  has: async () => Promise.resolve(false),
  repair: refuse,
  remove: async () => Promise.resolve(),
  list: () => ({
    [Symbol.asyncIterator]: () => ({ next: async () => Promise.resolve({ done: true, value: undefined }) }),
  }),
  room: async () => Promise.resolve(0),
};
