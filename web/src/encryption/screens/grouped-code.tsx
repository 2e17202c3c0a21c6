import styles from '../keys.module.css';

/** A recovery key or a safety number, whose groups are separated by spaces. */
export function GroupedCode({ code, label }: { readonly code: string; readonly label: string }) {
  return (
    <p className={styles.code} role="group" aria-label={label} dir="ltr" translate="no">
      {code.match(/(\S+ ?){1,4}/g)?.map((line, place) => (
        <span key={place}>{line}</span>
      ))}
    </p>
  );
}
