import { useRef, useState, type ReactNode } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { systemRandom } from '../../../../src/client/async/random.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from './picture-choice.module.css';
import { useFileClient } from '../transfer/use-file-client.js';

type PictureChoiceProps = {
  /** The picture as it is now. */
  readonly children: ReactNode;
  readonly hasPicture: boolean;
  /** Receives the id of an uploaded file; empty: no picture. */
  readonly save: (fileId: string) => Promise<unknown>;
};

/** Reasons why a file can't be shown as a picture. */
const unsuitable = new Set(['PREVIEW_NOT_FOUND', 'PICTURE_UNREADABLE']);

/** Changes the picture of a person or a group at once. */
export function PictureChoice({ children, hasPicture, save }: PictureChoiceProps) {
  const calls = useFileClient();
  const input = useRef<HTMLInputElement>(null);
  const { busy, problem, run } = useAction();
  const [isUnsuitable, setUnsuitable] = useState(false);

  const change = async (content: File | undefined) => {
    setUnsuitable(false);
    await run(async () => {
      try {
        const upload = { name: content?.name ?? '', clientFileId: systemRandom.id() };
        await save(content ? (await calls.upload({ ...upload, content })).id : '');
      } catch (error) {
        if (!(error instanceof ClientError) || !unsuitable.has(error.reason)) throw error;
        setUnsuitable(true);
      }
    });
  };
  const wrong = isUnsuitable ? t('files.unsuitable') : problem;
  return (
    <div className={styles.choice}>
      {children}
      <div className={styles.actions}>
        <input
          ref={input}
          type="file"
          accept="image/*"
          hidden
          onChange={({ target }) => {
            const [file] = target.files ?? [];
            if (file) void change(file);
            // The same file can be chosen again.
            target.value = '';
          }}
        />
        <Button busy={busy} onClick={() => input.current?.click()}>
          {hasPicture ? t('files.changePicture') : t('files.addPicture')}
        </Button>
        {hasPicture && (
          <Button disabled={busy} onClick={() => void change(undefined)}>
            {t('files.removePicture')}
          </Button>
        )}
      </div>
      {wrong !== '' && <Notice look="bad">{wrong}</Notice>}
    </div>
  );
}
