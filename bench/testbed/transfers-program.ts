// Many uploads and downloads at the same time, in a process of their own, so that they do not delay what the benchmark measures
// meanwhile.
import { randomBytes } from 'node:crypto';
import { chunkOf, downloadFile, uploadFile, type Person } from './file-load.js';

/** Each person uploads a file of this size, and the first one reads this file as many times. */
export type ManyTransfers = {
  readonly persons: readonly Person[];
  readonly fileId: string;
  readonly bytes: number;
};

const chunk = chunkOf(randomBytes);

process.on('message', ({ persons, fileId, bytes }: ManyTransfers) => {
  const transfers = persons.flatMap((person) => [
    uploadFile(person, bytes, chunk),
    downloadFile(persons[0] ?? person, fileId),
  ]);
  // An error ends this process, and the benchmark reports that.
  void Promise.all(transfers).then(() => process.send?.('done'));
});
// Keeps the program running while it waits for messages.
process.channel?.ref();
process.once('SIGTERM', () => process.exit(0));
