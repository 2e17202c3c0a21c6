import { useEffect, useMemo, useState, type RefObject } from 'react';
import type { NamedEmoji } from '../../../../src/client/input/emoji-search.js';
import { shortcodeOf } from '../../../../src/client/rpc/emoji-client.js';
import { typeInto } from '../../ui/input/typing.js';
import { t } from '../../i18n/translate.js';
import { EmojiView } from '../custom-emoji/emoji-view.js';
import { matchingEmoji, useCustomEmoji } from '../custom-emoji/use-custom-emoji.js';
import { codeOf, emojiNamed, suggestedEmoji } from './emoji-codes.js';
import { inTone } from '../../../../src/client/input/emoji-tones.js';
import { completedCode, type TypedCode } from './emoji-typing.js';
import { SuggestionMenu, type Suggestion } from '../../ui/menus/suggestion-menu.js';
import styles from '../../ui/menus/suggestion-menu.module.css';
import { chosenTone } from './emoji-preferences.js';

type EmojiSuggestionsProps = {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly typed: TypedCode;
};

const maxCustom = 4;

/** The words for all emoji, once somebody has typed a name. Until they are loaded, the short codes are enough. */
let known: readonly NamedEmoji[] = [];

/** Suggests emoji for the name behind a colon. */
export function EmojiSuggestions({ field, typed: { from, query } }: EmojiSuggestionsProps) {
  const [named, setNamed] = useState(known);
  const [isDismissed, setDismissed] = useState(false);
  useEffect(() => {
    import('./all-emoji.js')
      .then(async ({ loadNamedEmoji }) => {
        if (known.length === 0) known = await loadNamedEmoji();
        setNamed(known);
      })
      .catch(() => undefined);
  }, []);
  const { items } = useCustomEmoji();
  const found = useMemo(() => {
    const custom = matchingEmoji(items ?? [], query)
      .slice(0, maxCustom)
      .map(({ name }) => ({ emoji: shortcodeOf(name), name: shortcodeOf(name) }));
    const exact = shortcodeOf(query.toLowerCase());
    return [...custom, ...suggestedEmoji(query, named)].sort(
      (a, b) => Number(b.name === exact) - Number(a.name === exact),
    );
  }, [items, query, named]);
  if (isDismissed || found.length === 0) return null;
  const options = found.map(({ emoji, name }): Suggestion => {
    const toned = inTone(emoji, chosenTone());
    // Codes are English words. In other languages each row has the name too, whichever of the two was typed.
    const local = named.find((one) => one.emoji === emoji)?.name;
    const code = name.startsWith(':') ? name : codeOf(emoji);
    const view = (
      <>
        <span className={styles.emoji}>
          <EmojiView emoji={toned} />
        </span>{' '}
        <bdi className={styles.code}>{local ?? name}</bdi>
        {local !== undefined && code !== undefined && (
          <>
            {' '}
            <bdi className={styles.aside}>{code}</bdi>
          </>
        )}
      </>
    );
    return { name: toned, view };
  });
  return (
    <div className={styles.inBox}>
      <SuggestionMenu
        field={field}
        query={query}
        options={options}
        label={t('messages.emojiToInsert')}
        onPick={(emoji) => field.current && typeInto(field.current, emoji, from)}
        onDismiss={() => setDismissed(true)}
      />
    </div>
  );
}

/** Replaces `:tada:` by its emoji when the second colon is typed. Undo brings the name back. */
export function useTypedCodes(field: HTMLTextAreaElement): void {
  useEffect(() => {
    const onInput = (event: Event) => {
      if (event.target !== field || !(event instanceof InputEvent) || event.isComposing) return;
      if (event.inputType !== 'insertText' || !event.data?.endsWith(':')) return;
      const typed = completedCode(field.value.slice(0, field.selectionStart));
      const emoji = typed && emojiNamed(typed.query, known);
      if (typed && emoji !== undefined) typeInto(field, inTone(emoji, chosenTone()), typed.from);
    };
    // On the window, so that React has seen the colon before the text changes again.
    addEventListener('input', onInput);
    return () => removeEventListener('input', onInput);
  }, [field]);
}
