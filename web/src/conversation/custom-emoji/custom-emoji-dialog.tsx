import { useState } from 'react';
import {
  EmojiClient,
  emojiMediaTypes,
  isEmojiName,
  maxEmojiBytes,
  shortcodeOf,
  typedEmojiName,
  type CustomEmoji,
} from '../../../../src/client/rpc/emoji-client.js';
import { fileClientOf } from '../../files/transfer/file-client.js';
import { t } from '../../i18n/translate.js';
import { runsService, useServiceRole } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { TextField } from '../../ui/controls/text-field.js';
import { TrashIcon } from '../../ui/icons/icons.js';
import { forNames } from '../../ui/input/typing.js';
import { EmojiPicture } from './emoji-picture.js';
import { matchingEmoji, useCustomEmoji } from './use-custom-emoji.js';
import styles from './custom-emoji-dialog.module.css';

const maxShown = 100;

/** Lists, adds and removes the service's emoji. */
export function CustomEmojiDialog({ onClose }: { readonly onClose: () => void }) {
  const { client } = useSession().session;
  const role = useServiceRole();
  const { items = [], problem: unloaded } = useCustomEmoji();
  const { problem, run } = useAction();
  const [query, setQuery] = useState('');
  const found = matchingEmoji(items, query);
  const trouble = problem || unloaded;
  return (
    <Dialog title={t('customEmoji.title')} onClose={onClose}>
      {role !== 'guest' && <AddForm />}
      {trouble !== '' && <Notice look="bad">{trouble}</Notice>}
      {items.length > 0 && (
        <TextField label={t('messages.findEmoji')} type="search" value={query} onValue={setQuery} />
      )}
      <ul>
        {found.slice(0, maxShown).map((emoji) => (
          <Item
            key={emoji.name}
            emoji={emoji}
            onRemove={
              emoji.own || runsService(role)
                ? () => void run(async () => EmojiClient.of(client).remove(emoji.name))
                : undefined
            }
          />
        ))}
      </ul>
      {found.length > maxShown && <p>{t('customEmoji.more')}</p>}
    </Dialog>
  );
}

function Item({
  emoji,
  onRemove,
}: {
  readonly emoji: CustomEmoji;
  readonly onRemove: (() => void) | undefined;
}) {
  const [isAsking, setAsking] = useState(false);
  const shortcode = shortcodeOf(emoji.name);
  return (
    <li className={styles.item}>
      <EmojiPicture shortcode={shortcode} />
      <bdi className={styles.name}>{shortcode}</bdi>
      {onRemove && (
        <IconButton
          label={t('customEmoji.remove', { name: shortcode })}
          aria-expanded={isAsking}
          onClick={() => setAsking(!isAsking)}
        >
          <TrashIcon size={16} />
        </IconButton>
      )}
      {onRemove && isAsking && <Button onClick={onRemove}>{t('common.deleteForEveryone')}</Button>}
    </li>
  );
}

function AddForm() {
  const { client } = useSession().session;
  const { busy, problem, run } = useAction();
  const [typed, setTyped] = useState('');
  const [content, setContent] = useState<File>();
  const name = typedEmojiName(typed);
  const isTooLarge = (content?.size ?? 0) > maxEmojiBytes;
  const add = async (form: HTMLFormElement) => {
    if (!content || isTooLarge || !isEmojiName(name)) return;
    const file = await fileClientOf(client).upload({
      name: 'emoji',
      content,
      clientFileId: client.random.id(),
    });
    await EmojiClient.of(client).add(name, file.id);
    form.reset();
    setTyped('');
    setContent(undefined);
  };
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        const form = event.currentTarget;
        if (!busy) void run(async () => add(form));
      }}
    >
      <label className={styles.file}>
        {t('customEmoji.picture')}
        <input
          type="file"
          required
          accept={emojiMediaTypes.join()}
          onChange={({ target }) => {
            const file = target.files?.[0];
            setContent(file);
            if (file && typed === '')
              setTyped(
                file.name
                  .toLowerCase()
                  .replace(/\.\w+$/, '')
                  .replace(/[^\w+-]+/g, '_'),
              );
          }}
        />
      </label>
      <TextField
        label={t('customEmoji.name')}
        {...forNames}
        required
        value={typed}
        onValue={setTyped}
        problem={typed === '' || isEmojiName(name) ? undefined : t('customEmoji.nameRule')}
      />
      {(isTooLarge || problem !== '') && (
        <Notice look="bad">{isTooLarge ? t('customEmoji.tooLarge') : problem}</Notice>
      )}
      <Button type="submit" look="main" busy={busy}>
        {t('customEmoji.add')}
      </Button>
    </form>
  );
}
