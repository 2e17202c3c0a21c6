import { ClientError } from '../../../../src/client/client-error.js';
import { FolderClient, type Folder } from '../../../../src/client/folders/folder-client.js';
import { t } from '../../i18n/translate.js';
import { isCutOff } from '../../model/conversations/move-conversation.js';
import type { OpenSession } from '../../session/app.js';
import { announce } from '../../ui/feedback/announcer.js';
import { showToast } from '../../ui/feedback/toast.js';

/** Milliseconds for which a server is tried. */
const timeout = 5_000;

/** Moves a folder to an index among the folders. The list shows it at once, and a notice tells if it fails. */
export async function moveFolder(open: OpenSession, folder: Folder, index: number): Promise<void> {
  const { model, session } = open;
  const fail = (why: string) => showToast({ text: t('sidebar.folderNotMoved', { why }) });
  if (isCutOff(open)) {
    fail(t('app.noServer'));
    return;
  }
  const { folders: before = [] } = model.getSnapshot();
  const others = before.filter(({ id }) => id !== folder.id);
  const after = [...others.slice(0, index), folder, ...others.slice(index)];
  model.showFolders(after);
  try {
    const beforeId = others[index]?.id ?? '';
    await FolderClient.of(session.client).update(folder.id, { beforeId }, { patience: timeout });
    announce(t('sidebar.folderMoved', { name: folder.name, place: index + 1, count: after.length }));
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    if (model.getSnapshot().folders === after) model.showFolders(before);
    fail(error.message);
  }
}
