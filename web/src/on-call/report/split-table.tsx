import { useId } from 'react';
import { sumOf, totalOf, weekParts, type Split } from '../../../../src/model/content/on-call-report.js';
import { t } from '../../i18n/translate.js';
import { Avatar } from '../../people/avatar.js';
import styles from './report.module.css';

type SplitTableProps = {
  readonly title: string;
  /** What is counted. */
  readonly note: string;
  readonly rows: readonly { readonly username: string; readonly name: string; readonly split: Split }[];
  /** Stands in for a table without rows. */
  readonly empty: string;
  readonly format: (amount: number) => string;
};

/** An amount for each person and part of the week, the largest total first. */
export function SplitTable({ title, note, empty, rows, format }: SplitTableProps) {
  const id = useId();
  const sorted = rows
    .filter(({ split }) => totalOf(split) > 0)
    .sort((a, b) => totalOf(b.split) - totalOf(a.split));
  const most = Math.max(1, sorted[0] ? totalOf(sorted[0].split) : 0);
  const cells = (split: Split) => (
    <>
      {weekParts.map((part) => (
        <td key={part} className={split[part] === 0 ? styles.zero : undefined}>
          {format(split[part])}
        </td>
      ))}
      <td className={styles.total}>{format(totalOf(split))}</td>
    </>
  );
  return (
    <div className={styles.part}>
      <h3 id={id}>{title}</h3>
      <p className={styles.note}>{note}</p>
      {sorted.length === 0 ? (
        <p className={styles.none}>{empty}</p>
      ) : (
        <table className={styles.table} aria-labelledby={id}>
          <thead>
            <tr>
              <th scope="col">{t('schedules.who')}</th>
              {[...weekParts, 'total' as const].map((part) => (
                <th key={part} scope="col">
                  {t(`onCallReport.${part}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {sorted.map(({ username, name, split }) => (
              <tr key={username}>
                <th scope="row">
                  <div className={styles.person}>
                    <span className={styles.name}>
                      <Avatar name={name} of={username} size="tiny" />
                      <bdi title={name}>{name}</bdi>
                    </span>
                    <span className={styles.bar} aria-hidden="true">
                      {weekParts.map((part) => (
                        <span
                          key={part}
                          className={styles[part]}
                          style={{ width: `${(100 * split[part]) / most}%` }}
                        />
                      ))}
                    </span>
                  </div>
                </th>
                {cells(split)}
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{t('onCallReport.total')}</th>
              {cells(sumOf(rows.map(({ split }) => split)))}
            </tr>
          </tfoot>
        </table>
      )}
    </div>
  );
}
