import { systemRandom } from '../../../../src/client/async/random.js';
import type { OpenSession } from '../../session/app.js';
import { localStore } from '../../browser/page-storage.js';
import { askBeforeLeaving } from '../../browser/ask-before-leaving.js';
import { ChosenFiles, type ChosenFile } from './chosen-files.js';
import { contents } from '../transfer/outbox-blobs.js';

/** The chosen files. Each name consists of the account's id and that of the conversation's draft. */
export const chosenFiles = new ChosenFiles(contents, () => systemRandom.id(), localStore);

/** Removes the chosen files of an account, or those of one of its conversations and its threads. */
export async function forgetChosen(accountId: string, conversationId = ''): Promise<void> {
  await chosenFiles.clear((name) => name.startsWith(`${accountId} `) && name.includes(conversationId));
}

/** Looks after the chosen files while an account is logged in. Returns a function that ends this. */
export function watchChosen({ model, saved: { accountId } }: OpenSession): () => void {
  // Other files can be chosen again, but a recording is lost if the browser does not keep it.
  const isRecording = ({ voice }: ChosenFile, name: string) =>
    name.startsWith(`${accountId} `) && voice !== undefined;
  let stopAsking: (() => void) | undefined;
  const guard = () => {
    stopAsking?.();
    stopAsking = chosenFiles.has(isRecording) ? askBeforeLeaving() : undefined;
  };
  guard();
  const stopGuarding = chosenFiles.subscribe(guard);
  const stopListening = model.on((event) => {
    if (event.type === 'conversationLeft') void forgetChosen(accountId, event.conversationId);
  });
  const follow = ({ key }: StorageEvent) => chosenFiles.changedElsewhere(key ?? undefined);
  addEventListener('storage', follow);
  return () => {
    removeEventListener('storage', follow);
    stopGuarding();
    stopListening();
    stopAsking?.();
  };
}
