import type { ReactNode, RefObject } from 'react';
import { maxTextBytes } from '../../../../src/client/rules/limits.js';
import { onlyHere } from '../../session/storage/page-outbox.js';
import { useSession } from '../../session/session-context.js';
import { askBeforeLeaving } from '../../browser/ask-before-leaving.js';
import { typeInto } from '../../ui/input/typing.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import { chosenFiles } from './chosen-files-store.js';
import styles from './text-as-file.module.css';

type TextAsFileProps = {
  /** The name of the conversation's draft. */
  readonly draft: string;
  readonly field: RefObject<HTMLTextAreaElement | null>;
  /** Only this part is attached if the rest fits into a message. */
  readonly pasted: RefObject<string>;
};

/** A button that moves a text that is too long into a file of its message. The text stays until the file is stored. */
export function TextAsFile({ draft, field, pasted }: TextAsFileProps): ReactNode {
  const { saved, drafts } = useSession();
  const { busy, run } = useAction();
  const attach = async () => {
    const name = `${saved.accountId} ${draft}`;
    const whole = drafts.get(draft);
    const restFits = new Blob([whole.replace(pasted.current, '')]).size <= maxTextBytes;
    const text = restFits ? pasted.current : whole;
    const content = new File([text], 'message.txt', { type: 'text/plain' });
    const isChosen = () => chosenFiles.has((file) => file.content === content);
    await chosenFiles.add(name, [content]);
    const storedId = await chosenFiles.get(name).files.find((file) => file.content === content)?.kept;
    const written = drafts.get(draft);
    // The message may have no room for another file, and the user may have changed the text.
    if (storedId === undefined || !isChosen() || !written.includes(text)) return;
    if (storedId.startsWith(onlyHere)) warnWhile(isChosen);
    const rest = written.replace(text, '');
    const area = field.current;
    if (area?.value === written) {
      // As if typed, so that undoing brings the text back.
      area.select();
      typeInto(area, rest);
    }
    drafts.set(draft, rest);
  };
  return (
    <button type="button" className={styles.button} disabled={busy} onClick={() => void run(attach)}>
      {t('files.attachText')}
    </button>
  );
}

/** A file that the browser has failed to store would be lost with the page. */
function warnWhile(isChosen: () => boolean): void {
  const stopAsking = askBeforeLeaving();
  const unsubscribe = chosenFiles.subscribe(() => {
    if (isChosen()) return;
    stopAsking();
    unsubscribe();
  });
}
