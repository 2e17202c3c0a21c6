import { Dialog } from 'radix-ui';
import { useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { fileTitle } from '../../../../src/client/display-text/files-text.js';
import { fileTitles, t } from '../../i18n/translate.js';
import { BackIcon, CloseIcon, DownloadIcon, MessageIcon } from '../../ui/icons/icons.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { IconLink } from '../../ui/controls/icon-link.js';
import { formatRoute } from '../../navigation/route.js';
import { useLeaving } from '../../navigation/use-leaving.js';
import { useBackToClose } from '../../navigation/history.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { kindOf } from '../file-types/file-kind.js';
import { FileRow } from './file-row.js';
import type { FileInMessage } from '../transfer/file-source.js';
import { saveFile } from '../transfer/save-file.js';
import { AudioPlayer } from '../audio/audio-player.js';
import { TextFile } from './text-file.js';
import { useFileClient } from '../transfer/use-file-client.js';
import { PreloadedPicture, ViewedPicture } from './viewed-picture.js';
import { ViewedVideo } from './viewed-video.js';
import { useReturnFocus } from '../../ui/input/use-return-focus.js';
import { stepOf } from '../../ui/text/direction.js';
import styles from './viewer.module.css';
import type { ZoomKeys } from './zoomed-picture.js';

export type ViewedFile = FileInMessage & {
  /** Name of the sender. */
  readonly sender: string;
  readonly createTime: number;
  /** The text that was sent with it. */
  readonly text?: string | undefined;
};

type ViewerProps = {
  readonly files: readonly ViewedFile[];
  /** The one to show first. */
  readonly first: Pick<FileInMessage, 'seq'> & { readonly fileId: string | undefined };
  readonly onClose: () => void;
};

const larger = 1.4;

/** Shows files in full size, one at a time. */
export function Viewer({ files, first, onClose }: ViewerProps) {
  useLeaving(onClose);
  useBackToClose(true, onClose);
  const calls = useFileClient();
  const { busy, problem, run } = useAction();
  const content = useRef<HTMLDivElement>(null);
  const returnFocus = useReturnFocus();
  const zoom = useRef<ZoomKeys>(null);
  const keys = useMemo(() => files.map(({ seq, file }) => `${seq} ${file.id}`), [files]);
  const [shown, setShown] = useState(() => {
    const isFirst = ({ seq, file }: ViewedFile) => seq === first.seq && file.id === (first.fileId ?? file.id);
    return keys[files.findIndex(isFirst)] ?? '';
  });
  const at = keys.indexOf(shown);
  const viewed = files[at];
  const go = (to: number) => {
    const next = keys[to];
    if (next !== undefined) setShown(next);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const { key, target } = event;
    // These elements have their own use for the keys.
    if (event.ctrlKey || event.metaKey || event.altKey || (target as Element).matches('video, input')) return;
    const actions: Readonly<Record<string, () => void>> = {
      ArrowLeft: () => go(at + stepOf(key)),
      ArrowRight: () => go(at + stepOf(key)),
      Home: () => go(0),
      End: () => go(files.length - 1),
      '+': () => zoom.current?.by(larger),
      '=': () => zoom.current?.by(larger),
      '-': () => zoom.current?.by(1 / larger),
      '0': () => zoom.current?.reset(),
    };
    const action = actions[key];
    if (!action) return;
    event.preventDefault();
    action();
  };
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Content
          ref={content}
          className={styles.viewer}
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            event.preventDefault();
            content.current?.focus();
          }}
          onCloseAutoFocus={returnFocus}
          onKeyDown={onKeyDown}
        >
          <header className={styles.head}>
            <div className={styles.about}>
              <Dialog.Title className={styles.title}>
                <bdi>
                  {viewed ? (fileTitle(viewed.file, fileTitles()) ?? viewed.file.name) : t('files.gone')}
                </bdi>
              </Dialog.Title>
              {viewed && (
                <p className={styles.note} aria-live="polite">
                  {/* First, because narrow screens cut off the end. */}
                  {files.length > 1 && `${t('files.place', { place: at + 1, count: files.length })} · `}
                  <bdi>{viewed.sender}</bdi>, <bdi>{dateAndTime(viewed.createTime)}</bdi>
                </p>
              )}
            </div>
            {viewed && (
              <IconLink
                label={t('files.showInConversation')}
                className={styles.tool}
                href={formatRoute({ page: 'conversation', id: viewed.conversationId, at: viewed.seq })}
                onClick={onClose}
              >
                <MessageIcon />
              </IconLink>
            )}
            {viewed && (
              <IconButton
                label={t('files.download')}
                className={styles.tool}
                disabled={busy}
                onClick={() => void run(async () => saveFile(calls, viewed))}
              >
                <DownloadIcon />
              </IconButton>
            )}
            <Dialog.Close asChild>
              <IconButton label={t('common.close')} className={styles.tool}>
                <CloseIcon />
              </IconButton>
            </Dialog.Close>
          </header>
          {problem !== '' && (
            <p className={styles.problem} role="alert">
              {problem}
            </p>
          )}
          <div className={styles.stage}>
            {viewed && (
              <View
                key={shown}
                viewed={viewed}
                zoom={zoom}
                onSwipe={(to) => (to === 'away' ? onClose() : go(at + to))}
              />
            )}
          </div>
          <Preload files={[files[at + 1], files[at - 1]]} />
          {at > 0 && (
            <IconButton label={t('files.previous')} className={styles.before} onClick={() => go(at - 1)}>
              <BackIcon size={26} />
            </IconButton>
          )}
          {at < files.length - 1 && (
            <IconButton label={t('files.next')} className={styles.next} onClick={() => go(at + 1)}>
              <BackIcon size={26} />
            </IconButton>
          )}
          {viewed?.text !== undefined && (
            <p className={styles.text} dir="auto">
              {viewed.text}
            </p>
          )}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** Loads what is probably shown next. */
function Preload({ files }: { readonly files: readonly (ViewedFile | undefined)[] }) {
  return files.map(
    (one) =>
      one &&
      kindOf(one.file) === 'picture' && <PreloadedPicture key={`${one.seq} ${one.file.id}`} picture={one} />,
  );
}

type ViewProps = {
  readonly viewed: ViewedFile;
  readonly zoom: React.RefObject<ZoomKeys | null>;
  readonly onSwipe: (to: 1 | -1 | 'away') => void;
};

function View({ viewed, zoom, onSwipe }: ViewProps): ReactNode {
  switch (kindOf(viewed.file)) {
    case 'picture':
      return <ViewedPicture picture={viewed} zoom={zoom} onSwipe={onSwipe} />;
    case 'video':
      return <ViewedVideo video={viewed} />;
    case 'text':
      return <TextFile file={viewed} />;
    case 'sound':
      return (
        <div className={styles.card}>
          <AudioPlayer sound={viewed} isTabStop />
        </div>
      );
    default:
      return (
        <div className={styles.card}>
          <FileRow row={viewed} isTabStop onOpen={() => undefined} />
        </div>
      );
  }
}
