import { botMark, isBot, unmarked } from '../../../src/client/display-text/people-text.js';
import styles from './full-name.module.css';

/** A name in a line that may be too short for it. The mark of a bot is never truncated. */
export function NameText({ name }: { readonly name: string }) {
  if (!isBot(name)) return name;
  return (
    <span className={styles.marked}>
      <bdi className={styles.name}>{unmarked(name)}</bdi>
      {botMark}
    </span>
  );
}
