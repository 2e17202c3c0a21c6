import { isEncryptedFile, type FileClient } from '../../../../src/client/files/file-client.js';
import { loadWhole, placeOf, type FileInMessage } from './file-source.js';

/** Lets the browser download a file. It shows the progress, and can continue after an interruption. */
export async function saveFile(calls: FileClient<Blob>, file: FileInMessage): Promise<void> {
  const link = document.createElement('a');
  if (isEncryptedFile(placeOf(file))) {
    const content = await loadWhole(calls, file, new AbortController().signal);
    link.href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
    // The download has started by then.
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  } else link.href = `${(await calls.link(placeOf(file))).url}?download`;
  link.download = file.file.name;
  link.click();
}

/**
 * Opens a PDF in a new tab, where the browser shows it. The tab is opened before the link is known, because browsers
 * only allow that right after a click.
 */
export async function openInTab(calls: FileClient<Blob>, file: FileInMessage): Promise<void> {
  const tab = window.open('about:blank');
  try {
    const { url } = await calls.link(placeOf(file));
    if (tab) {
      tab.opener = null;
      // Browsers show the last part of the address as the title.
      tab.location.replace(`${url}/${encodeURIComponent(file.file.name)}`);
    } else location.assign(url);
  } catch (error) {
    tab?.close();
    throw error;
  }
}
