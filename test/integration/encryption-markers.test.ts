import { join } from 'node:path';
import { expect, it } from 'vitest';
import { debugLog, plantAndSearch } from '../testkit/client/planted-markers.js';
import { markersIn } from '../testkit/data/marker-search.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it.each(['base64', 'base64url', 'hex', 'utf16le', 'url'] as const)(
  'the search finds a secret in %s',
  (encoding) => {
    for (const before of ['', 'a', 'ab']) {
      const [secret, text] = ['a secret ~~~???', `${before}a secret ~~~???.`];
      const part =
        encoding === 'url'
          ? encodeURIComponent(text)
          : encoding === 'utf16le'
            ? Buffer.from(text, encoding)
            : Buffer.from(text).toString(encoding);
      expect(markersIn([part], { secret, other: 'another secret' })).toEqual(['secret']);
    }
  },
);

it('no secret reaches a server, its log, its folder, a backup, an export, a push or an email', async () => {
  await plantAndSearch(async (config) => {
    const folder = await temporaryFolder();
    return {
      nodes: [[await ServerProcess.start(folder, { config, env: debugLog }), join(folder, 'data')]],
      flags: [],
    };
  });
});
