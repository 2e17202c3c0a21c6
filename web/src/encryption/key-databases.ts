/** Followed by an account's ID. The library's databases have a slash and more after that. */
export const keysPrefix = 'holdfast-keys/';

/** Whether this browser can store keys, lock them against other tabs, and run the library. */
export function supportsEncryption(): boolean {
  try {
    return isSecureContext && 'locks' in navigator && 'databases' in indexedDB && 'WebAssembly' in window;
  } catch {
    // If the browser does not allow storage, even accessing it can throw an error.
    return false;
  }
}

/** The names of the databases with keys, of all accounts. */
export async function keyDatabases(): Promise<readonly string[]> {
  const all = await indexedDB.databases();
  return all.map(({ name = '' }) => name).filter((name) => name.startsWith(keysPrefix));
}
