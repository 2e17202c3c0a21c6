import { Code } from '@connectrpc/connect';
import { ClientError } from '../client/client-error.js';

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  ENOTDIR: 'part of the path is not a folder',
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the disk is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'your disk quota is used up',
  EFBIG: 'the file is too large for this disk',
  ENAMETOOLONG: 'the name is too long',
};

/** A file that a person has named can't be used. `why`: an error of the file system, or a reason in words. */
export function unusableFile(path: string, why: unknown): ClientError {
  if (why instanceof ClientError) return why;
  const { code = '', message } = why as NodeJS.ErrnoException;
  const reason = typeof why === 'string' ? why : (reasons[code] ?? message);
  return new ClientError(Code.FailedPrecondition, 'FILE_UNUSABLE', `${path}: ${reason}.`, { cause: why });
}
