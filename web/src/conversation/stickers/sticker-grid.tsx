import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import type { PersonalSticker } from '../../../../src/client/files/personal-sticker.js';
import { fallbackName } from '../../../../src/model/content/fallback.js';
import { stickerSide, type Sticker } from '../../../../src/model/content/file-kind.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { CanvasRefused } from '../../files/pictures/canvas-blob.js';
import { contents } from '../../files/transfer/outbox-blobs.js';
import { resizePicture } from '../../files/pictures/resize-picture.js';
import { useBlobUrl } from '../../files/transfer/use-blob-url.js';
import { useNearViewport } from '../../ui/layout/use-near-viewport.js';
import { useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import { Button } from '../../ui/controls/button.js';
import { stepOf } from '../../ui/text/direction.js';
import { CloseIcon, PlusIcon } from '../../ui/icons/icons.js';
import { Notice } from '../../ui/feedback/notice.js';
import { changeProblem } from '../../ui/feedback/error-text.js';
import { t } from '../../i18n/translate.js';
import { builtInStickers, packFile } from './built-in-stickers.js';
import { StickerCollection } from './sticker-collection.js';
import styles from './sticker-grid.module.css';

type StickerGridProps = {
  readonly message: NewMessage;
  /** A sticker was sent, or the message lacks something, such as a title. */
  readonly onDone: () => void;
};

const columns = 4;

/** The user's stickers, and those that everybody has. A click sends one. */
export function StickerGrid({ message, onDone }: StickerGridProps) {
  const open = useSession();
  const collection = StickerCollection.of(open);
  const { items: stickers, problem: unloaded } = useLiveList(collection.source);
  const [isRemoving, setRemoving] = useState(false);
  // A sticker can be sent while another one is being made.
  const [running, setRunning] = useState({ making: false, other: false });
  const [problem, setProblem] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const maker = useRef<HTMLButtonElement>(null);

  const run = (kind: keyof typeof running, action: () => Promise<void>) => {
    if (running[kind]) return;
    const mark = (runs: boolean) => setRunning((before) => ({ ...before, [kind]: runs }));
    mark(true);
    setProblem('');
    void action()
      .catch((error: unknown) => setProblem(problemOf(error)))
      .finally(() => mark(false));
  };
  const make = async (files: readonly File[]) => {
    for (const file of files) {
      const picture = await resizePicture(file, stickerSide, 0.9);
      if (picture) await collection.create(picture);
      else setProblem(t('messages.stickers.unreadable'));
    }
  };
  const send = async (load: () => Promise<{ kind: Sticker; content: Blob }>, stickerFileId?: string) => {
    const extras = message.extras();
    if (extras) {
      const { kind, content } = await load();
      const clientFileId = await contents.add(open.session.client.random.id(), content);
      const file = {
        name: fallbackName(kind, content.type),
        kind,
        size: content.size,
        clientFileId,
        stickerFileId,
      };
      await message.timeline.send('', { ...extras, files: [file] });
      message.onGone();
    }
    onDone();
  };
  const sendOwn = async (sticker: PersonalSticker) =>
    send(
      async () => ({ kind: sticker.kind, content: await collection.content(sticker) }),
      sticker.place.conversationId ? undefined : sticker.file.id,
    );
  const remove = async (sticker: PersonalSticker) => {
    await collection.remove(sticker);
    maker.current?.focus();
  };

  const hasAny = stickers !== undefined && stickers.length > 0;
  if (isRemoving && !hasAny) setRemoving(false);
  return (
    <div className={styles.stickers}>
      <div className={styles.tools}>
        <Button ref={maker} busy={running.making} onClick={() => input.current?.click()}>
          {!running.making && <PlusIcon size={16} />}
          {t('messages.stickers.make')}
        </Button>
        {hasAny && (
          <Button onClick={() => setRemoving(!isRemoving)}>
            {isRemoving ? t('common.done') : t('messages.stickers.tidy')}
          </Button>
        )}
      </div>
      <input
        ref={input}
        type="file"
        accept="image/*"
        multiple
        hidden
        onChange={({ target }) => {
          const files = [...(target.files ?? [])];
          // The same file can be chosen again.
          target.value = '';
          run('making', async () => make(files));
        }}
      />
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {hasAny && (
        <div className={styles.grid} onKeyDown={onKeyDown}>
          {stickers.map((sticker, at) => (
            <Tile
              key={sticker.file.id}
              collection={collection}
              sticker={sticker}
              isRemoving={isRemoving}
              label={
                isRemoving
                  ? t('messages.stickers.remove', { place: at + 1 })
                  : t('messages.stickers.send', { place: at + 1 })
              }
              onClick={() => run('other', async () => (isRemoving ? remove(sticker) : sendOwn(sticker)))}
            />
          ))}
        </div>
      )}
      {!isRemoving && (
        <div className={styles.grid} role="group" aria-label={t('files.packTitle')} onKeyDown={onKeyDown}>
          {builtInStickers.map((one) => (
            <button
              key={one.mood}
              type="button"
              className={styles.tile}
              aria-label={t('files.sendSticker', { name: t(`files.pack.${one.mood}`) })}
              onClick={() => run('other', async () => send(async () => packFile(one)))}
            >
              <img src={one.url} alt="" draggable={false} />
            </button>
          ))}
        </div>
      )}
      {unloaded !== '' && (
        <p className={styles.where} role="status">
          {unloaded}
        </p>
      )}
      {stickers?.length === 0 && <p className={styles.where}>{t('messages.stickers.none')}</p>}
    </div>
  );
}

type TileProps = {
  readonly collection: StickerCollection;
  readonly sticker: PersonalSticker;
  readonly label: string;
  readonly isRemoving: boolean;
  readonly onClick: () => void;
};

function Tile({ collection, sticker, label, isRemoving, onClick }: TileProps) {
  const place = useRef<HTMLButtonElement>(null);
  const isNear = useNearViewport(place);
  const [content, setContent] = useState<Blob>();
  useEffect(() => {
    // A click tries again, and says what is wrong.
    if (isNear) collection.content(sticker).then(setContent, () => undefined);
  }, [collection, sticker, isNear]);
  const url = useBlobUrl(content);
  return (
    <button ref={place} type="button" className={styles.tile} aria-label={label} onClick={onClick}>
      {url !== undefined && <img src={url} alt="" draggable={false} />}
      {isRemoving && (
        <span className={styles.cross}>
          <CloseIcon size={14} />
        </span>
      )}
    </button>
  );
}

/** The arrow keys move in the grid. */
function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget, target } = event;
  const step = { ArrowUp: -columns, ArrowDown: columns }[key] ?? stepOf(key);
  if (step === 0) return;
  const all = [...currentTarget.querySelectorAll('button')];
  all[all.findIndex((button) => button === target) + step]?.focus();
  event.preventDefault();
}

function problemOf(error: unknown): string {
  if (error instanceof CanvasRefused) return error.message;
  return error instanceof ClientError ? changeProblem(error) : t('conversation.notKept');
}
