/**
 * How far new pages may reach into the reserve of a full store (`Commit.reserve`). The rest stays for deleting, signing in,
 * and delivering and ending the pages that were accepted. docs/development/design/storage.md#who-may-use-the-reserve
 */
export const reserveShares = {
  /** The alerts of a source that floods. */
  flood: 1 / 4,
  /** Other alerts that page, and urgent messages. */
  page: 1 / 2,
} as const;
