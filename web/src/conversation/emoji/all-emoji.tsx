import words from 'emojilib';
import { namedEmoji, type NamedEmoji } from '../../../../src/client/input/emoji-search.js';
import { shortcodeOf } from '../../../../src/client/rpc/emoji-client.js';
import { matchingEmoji, useCustomEmoji } from '../custom-emoji/use-custom-emoji.js';
import { inUnicodeOrder, searchEmoji } from './emoji-codes.js';
import { commonEmoji } from './emoji-common.js';
import { EmojiSection } from './emoji-section.js';
import { t, type KeysUnder } from '../../i18n/translate.js';
import { translated } from '../../i18n/emoji.js';
import styles from './emoji-menu.module.css';

/** Each category in Unicode's order, with its first emoji. */
const kinds: readonly (readonly [KeysUnder<'messages.emojiKinds'>, string])[] = [
  ['faces', '😀'],
  ['people', '👋'],
  ['nature', '🐵'],
  ['food', '🍇'],
  ['travel', '🌍'],
  ['activities', '🎃'],
  ['things', '👓'],
  ['signs', '🏧'],
  ['flags', '🏁'],
];
/** Maximum number of results. */
const most = 160;

type Section = { readonly kind: (typeof kinds)[number][0]; readonly emoji: readonly NamedEmoji[] };

let all: readonly NamedEmoji[] = [];
let sections: readonly Section[] = [];

let named: Promise<readonly NamedEmoji[]> | undefined;

/** All emoji with their words, also those in the page's language. */
export async function loadNamedEmoji(): Promise<readonly NamedEmoji[]> {
  named ??= translated(inUnicodeOrder(namedEmoji(words)));
  return named;
}

/** Resolves once the names are there, too, in the page's language. */
export async function loadAllEmoji(): Promise<typeof AllEmoji> {
  all = await loadNamedEmoji();
  const placeOf = (emoji: string) => all.findIndex((one) => one.emoji === emoji);
  sections = kinds.map(([kind, first], i) => {
    const next = kinds[i + 1];
    const emoji = all.slice(placeOf(first), next && placeOf(next[1]));
    return { kind, emoji: emoji.filter((one) => !commonEmoji.includes(one.emoji)) };
  });
  return AllEmoji;
}

type AllEmojiProps = { readonly query: string; readonly onPick: (emoji: string) => void };

/** All emoji by category, or those whose names match `query`. */
function AllEmoji({ query, onPick }: AllEmojiProps) {
  const { items = [] } = useCustomEmoji();
  const custom = matchingEmoji(items, query)
    .slice(0, most)
    .map(({ name }) => shortcodeOf(name));
  if (query === '') {
    return (
      <>
        {custom.length > 0 && <EmojiSection name={t('customEmoji.title')} emoji={custom} onPick={onPick} />}
        {sections.map(({ kind, emoji }) => (
          <EmojiSection key={kind} name={t(`messages.emojiKinds.${kind}`)} emoji={emoji} onPick={onPick} />
        ))}
        <Kinds />
      </>
    );
  }
  const found = [...searchEmoji(all, query).slice(0, most), ...custom];
  if (found.length === 0) return <p className={styles.none}>{t('messages.noEmoji')}</p>;
  return <EmojiSection name={t('messages.found')} emoji={found} onPick={onPick} />;
}

/** Buttons that scroll to the categories. */
function Kinds() {
  const show = (button: HTMLElement, name: string) => {
    const section = button.closest('[role=dialog]')?.querySelector(`section[aria-label="${name}"]`);
    // The height of a section that was never drawn is a guess, and the real one would move what follows.
    const before = section?.previousElementSibling;
    if (before instanceof HTMLElement) before.style.contentVisibility = 'visible';
    section?.scrollIntoView();
    // The arrow keys go on from there.
    section?.querySelector('button')?.focus({ preventScroll: true });
  };
  return (
    <div className={styles.kinds}>
      {kinds.map(([kind, first]) => {
        const name = t(`messages.emojiKinds.${kind}`);
        return (
          <button
            key={kind}
            type="button"
            className={styles.emoji}
            title={name}
            aria-label={name}
            onClick={({ currentTarget }) => show(currentTarget, name)}
          >
            {first}
          </button>
        );
      })}
    </div>
  );
}
