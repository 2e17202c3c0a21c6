/** Saves a file as a download, once all of its parts have been loaded. */
export async function downloadFile(
  name: string,
  parts: AsyncIterable<string> | Iterable<string>,
  type = 'application/x-ndjson',
): Promise<void> {
  // Browsers can keep the data of a Blob on the disk.
  const blobs: Blob[] = [];
  for await (const part of parts) blobs.push(new Blob([part]));
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob(blobs, { type }));
  link.download = name;
  link.click();
  // The download has started by then.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** File name for a person's data. */
export function accountFileName(username: string): string {
  return dayFileName(username);
}

/** File name that contains today's date. */
export function dayFileName(what: string): string {
  return `holdfast-${what}-${new Date().toISOString().slice(0, 10)}.jsonl`;
}
