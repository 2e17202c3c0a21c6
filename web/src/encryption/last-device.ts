/** Whether no other device has the user's keys. `EncryptionNotes` sets it, so that the first page needs no more code. */
export const lastDevice = { isThisOne: false };
