import { useState } from 'react';
import type { ImportJobReport } from '../../../../src/client/rules/import-job.js';
import { t } from '../../i18n/translate.js';
import { TextField } from '../../ui/controls/text-field.js';
import { forNames } from '../../ui/input/typing.js';
import check from '../../ui/styles/check.module.css';
import { isName, type ChoicesProps } from './choices.js';
import styles from './import.module.css';
import { Disclosure } from './long-lists.js';

type ImportOptionsProps = Omit<ChoicesProps, 'report'> & { readonly report: ImportJobReport | undefined };

/** The choices that apply to the whole export. */
export function ImportOptions({ report, choices, onChoices }: ImportOptionsProps) {
  const { download, closed, source, channels } = choices;
  const [renames, setRenames] = useState(() =>
    choices.renamed.map(({ before, after }) => `${before}=${after}`).join(', '),
  );
  const hasLinks = download || report?.leftOut.some(({ why }) => why === 'file_not_fetched');
  return (
    <div className={styles.group}>
      {hasLinks && (
        <Option
          label={t('import.download')}
          hint={t('import.downloadHint')}
          isOn={download}
          onChange={(isOn) => onChoices({ ...choices, download: isOn })}
        />
      )}
      <Disclosure title={t('import.moreOptions')}>
        <Option
          label={t('import.closed')}
          hint={t('import.closedHint')}
          isOn={closed}
          // A private channel can't be merged into a public one.
          onChange={(isOn) =>
            onChoices({ ...choices, closed: isOn, channels: channels.filter(({ merge }) => !merge || !isOn) })
          }
        />
        <TextField
          {...forNames}
          label={t('import.source')}
          hint={t('import.sourceHint')}
          problem={source === '' || isName(source) ? undefined : t('import.invalidName')}
          value={source}
          onValue={(text) => onChoices({ ...choices, source: text.trim().toLowerCase() })}
        />
        {report?.program !== 'Slack' && (
          <TextField
            {...forNames}
            label={t('import.renamed')}
            hint={t('import.renamedHint')}
            problem={
              renames.split(',').filter((one) => one.trim() !== '').length > renamesIn(renames).length
                ? t('import.renamedHint')
                : undefined
            }
            value={renames}
            onValue={(text) => {
              setRenames(text);
              onChoices({ ...choices, renamed: renamesIn(text) });
            }}
          />
        )}
      </Disclosure>
    </div>
  );
}

function renamesIn(text: string) {
  return text.split(',').flatMap((one) => {
    const [, before, after] = /^([^\s=]+)=([^\s=]+)$/.exec(one.trim()) ?? [];
    return before && after ? [{ before, after }] : [];
  });
}

function Option(props: {
  readonly label: string;
  readonly hint: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}) {
  return (
    <label className={check.check}>
      <input type="checkbox" checked={props.isOn} onChange={({ target }) => props.onChange(target.checked)} />
      <span>
        {props.label}
        <span className={styles.note}>{props.hint}</span>
      </span>
    </label>
  );
}
