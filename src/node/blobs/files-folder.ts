/** The folder for the content of files, in a server's data folder. */
export const filesFolder = 'files';
/** A folder in that one, for what is on its way to a bucket. */
export const sendingFolder = 'sending';
/** Bytes of the disk that files never take, so that messages still work when there is no space for files. */
export const fileReserve = 256 * 1_024 * 1_024;
