/** Everything below it on the web port belongs to files. */
export const filesPath = '/files/';
const linksPath = `${filesPath}link/`;

/** The path of a link that needs no token in a header. */
export function linkPath(token: string): string {
  return linksPath + token;
}

/** The token in such a path; undefined for other paths. */
export function tokenIn(path: string): string | undefined {
  return path.startsWith(linksPath) ? path.slice(linksPath.length).split('/')[0] : undefined;
}
