import type { NamedEmoji } from '../../../../src/client/input/emoji-search.js';
import { EmojiView } from '../custom-emoji/emoji-view.js';
import styles from './emoji-menu.module.css';
import { inTone } from '../../../../src/client/input/emoji-tones.js';
import { useTone } from './emoji-preferences.js';

type EmojiSectionProps = {
  readonly name: string;
  readonly emoji: readonly (string | NamedEmoji)[];
  readonly onPick: (emoji: string) => void;
};

/** Emoji with a heading. */
export function EmojiSection({ name, emoji, onPick }: EmojiSectionProps) {
  const tone = useTone();
  return (
    <section aria-label={name} className={styles.section}>
      <h2 className={styles.name}>{name}</h2>
      <div className={styles.grid}>
        {emoji.map((one) => {
          const isNamed = typeof one !== 'string';
          const plain = isNamed ? one.emoji : one;
          const text = inTone(plain, tone);
          return (
            <button
              key={plain}
              type="button"
              className={styles.emoji}
              title={isNamed ? (one.name ?? one.words[0]) : undefined}
              onClick={() => onPick(text)}
            >
              <EmojiView emoji={text} />
            </button>
          );
        })}
      </div>
    </section>
  );
}
