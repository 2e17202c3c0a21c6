import { z } from 'zod';

export const backupFormat = 'holdfast-backup';
/** The only version that has no content of files. */
export const versionWithoutFiles = 1;
export const backupVersion = 3;

const count = z.int().min(0);

/** The first line. */
export const backupHeader = z.strictObject({
  format: z.literal(backupFormat),
  /** 2 is read like 3. */
  version: z.union([z.literal(1), z.literal(2), z.literal(3)]),
  /** Version of the stored data (src/chat/store-access/schema.ts). */
  schema: z.int().min(1),
  /** Version of the program that wrote the file. For information only. */
  program: z.string(),
  /** The time whose data the file contains, by the clock of the machine that wrote it. */
  backup_time: z.iso.datetime(),
  /** Revision of the copied store. */
  revision: count,
});

const counts = z.strictObject({
  accounts: count,
  conversations: count,
  messages: count,
  sessions: count,
  /** Missing if there are none, like the next one. */
  files: count.optional(),
  /** Number of pieces of files, and of packs, whose content could not be read. */
  unreadable: count.optional(),
});

/** The last line. */
export const backupTrailer = z.strictObject({
  /** Number of lines before this one. */
  lines: count,
  counts,
  /** Hash of all bytes before this line. */
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
});

/** All other lines of version 1: a key and its value, in base64. */
export const backupEntry = z.tuple([z.base64(), z.base64()]);

/**
 * From version 2 on, the entry of a piece (`PieceRecord`) is followed by its blocks, each a line with a text in base64; or
 * by one line `null` if its content could not be read. A pack is followed by its blocks in all versions, or by `null` in 3.
 */
export const backupBlock = z.base64().nullable();

export type BackupHeader = z.infer<typeof backupHeader>;
export type BackupTrailer = z.infer<typeof backupTrailer>;
export type BackupCounts = z.infer<typeof counts>;

/** Maximum length of a line in bytes. The longest lines have a block of 256 KiB. */
export const backupLineBytes = 393_216;
