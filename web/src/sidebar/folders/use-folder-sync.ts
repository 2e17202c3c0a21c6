import { useEffect } from 'react';
import { watchFolders } from '../../../../src/client/folders/watch-folders.js';
import { ListView } from '../../model/conversations/list-view.js';
import type { OpenSession } from '../../session/app.js';

/** Keeps the folders of the list up to date. */
export function useFolderSync({ model, session: { client } }: OpenSession): void {
  useEffect(
    () => watchFolders(model, client, (folders) => ListView.of(model).change(() => ({ folders }))),
    [model, client],
  );
}
