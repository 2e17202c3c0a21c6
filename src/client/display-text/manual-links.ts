// Texts name a page of the manual by its path in the repository, such as docs/admin/backup.md#restore. Each client turns
// that path into something that its reader can open.

/** Matches a page with an optional anchor, unless it is the end of a longer path. */
export const manualReference = /(?<![\w/])(docs\/[\w/-]+\.md(?:#[\w-]+)?)/g;

/** The address at which every node serves the page. */
export function manualUrl(reference: string): string {
  return reference.replace(/^docs\//, '/help/').replace(/(README)?\.md/, '');
}
