import { memo } from 'react';
import texts from '../../../../locales/page/en.json' with { type: 'json' };
import type {
  ImportJobReport,
  ImportLeftOut,
  ImportReportConversation,
  PersonRemark,
} from '../../../../src/client/rules/import-job.js';
import { numberText } from '../../i18n/language.js';
import { t, type KeysUnder } from '../../i18n/translate.js';
import { Notice } from '../../ui/feedback/notice.js';
import { Section } from '../../ui/layout/section.js';
import { personText } from './choices.js';
import styles from './import.module.css';
import { Disclosure, LongList, Names } from './long-lists.js';

type ReportProps = { readonly report: ImportJobReport };

const remarks: readonly PersonRemark[] = [
  'active_here',
  'guest_here',
  'member_here',
  'was_admin',
  'made_guest',
  'disabled',
  'other_username',
  'matched',
  'renamed',
  'deleted',
];

export function ReportTotals({ report: { totals, dryRun } }: ReportProps) {
  const rows = totals.filter(({ inExport }) => inExport > 0);
  const hasEarlier = rows.some(({ there }) => there > 0);
  return (
    <table className={styles.totals}>
      <thead>
        <tr>
          <td />
          <th scope="col">{t(dryRun ? 'import.toImport' : 'import.imported')}</th>
          {hasEarlier && <th scope="col">{t('import.there')}</th>}
          <th scope="col">{t('import.skipped')}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ kind, added, there, leftOut }) => (
          <tr key={kind}>
            <th scope="row">{t(`import.kind.${kind}`)}</th>
            <td className={styles.strong}>{numberText(added)}</td>
            {hasEarlier && <td>{numberText(there)}</td>}
            <td>{numberText(leftOut)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** What is skipped and why, and what becomes of each person and conversation. */
export const ReportDetails = memo(function ReportDetails({ report }: ReportProps) {
  const { people, conversations, leftOut, omissions, notes, unlistedConversations, dryRun } = report;
  const skipped = [...new Set(conversations.map(({ why }) => why))]
    .filter((why) => why !== '')
    .map((why) => ({ why, all: conversations.filter((one) => one.why === why) }));
  const archived = conversations.filter((one) => one.archived && !one.merged && one.result === 'added');
  // While choosing, these are shown beside the choice.
  const changed = conversations.filter((one) => hasAccessNotes(one) && !(dryRun && one.taken));
  return (
    <>
      {changed.length > 0 && (
        <LongList items={changed} textOf={({ label }) => label}>
          {(one) => <AccessNotes conversation={one} />}
        </LongList>
      )}
      {archived.length > 0 && (
        <Notice>
          {t('import.archived')}
          <Names names={archived.map(({ label }) => label)} />
        </Notice>
      )}
      {skipped.length + leftOut.length + omissions.length + notes.length > 0 && (
        <Section title={t(dryRun ? 'import.willSkip' : 'import.wasSkipped')}>
          <ul className={styles.rows}>
            {skipped.map(({ why, all }) => (
              <Entry
                key={why}
                count={all.length}
                text={`${t('import.kind.conversations')}: ${reasonText(why, all[0]?.whyText ?? why)}`}
                names={all.map(({ label }) => label)}
              />
            ))}
            {leftOut.filter(({ kind }) => kind !== 'conversations').map(leftOutEntry)}
            {omissions.map(({ why, text, count, names }) => (
              <Entry key={`omitted ${why}`} count={count} text={omissionText(why, text)} names={names} />
            ))}
            {notes.map((note) => (
              <li key={note} lang="en">
                {note}
              </li>
            ))}
          </ul>
        </Section>
      )}
      <div>
        <Disclosure title={t('import.allPeople', { count: people.length })}>
          <ul className={styles.rows}>
            {remarks.map((remark) => {
              const names = people
                .filter((one) => one.remarks.includes(remark))
                .map(({ name, username }) => username || name);
              return (
                names.length > 0 && (
                  <Entry
                    key={remark}
                    count={names.length}
                    text={t(`import.remark.${remark}`)}
                    names={names}
                  />
                )
              );
            })}
          </ul>
          <LongList items={people} textOf={(one) => `${personText(one)} ${one.username}`}>
            {(one) => (
              <div className={styles.split}>
                <bdi>{personText(one)}</bdi>
                {one.username !== one.name && one.username !== '' && (
                  <bdi className={styles.note}>@{one.username}</bdi>
                )}
              </div>
            )}
          </LongList>
        </Disclosure>
        <Disclosure
          title={t('import.allConversations', { count: conversations.length + unlistedConversations })}
        >
          <LongList items={conversations} textOf={({ label, name }) => `${label} ${name}`}>
            {(one) => <ConversationRow conversation={one} />}
          </LongList>
          {unlistedConversations > 0 && (
            <p className={styles.note}>{t('import.unlisted', { count: unlistedConversations })}</p>
          )}
        </Disclosure>
      </div>
    </>
  );
});

type ConversationProps = { readonly conversation: ImportReportConversation };

function ConversationRow({ conversation }: ConversationProps) {
  const {
    label,
    name,
    direct,
    open,
    archived,
    merged,
    counts,
    leftOut,
    why,
    whyText,
    historyIn,
    lateMessages,
    editedMessages,
  } = conversation;
  const facts = [
    t('import.messageCount', { count: counts.find(({ kind }) => kind === 'messages')?.added ?? 0 }),
    merged ? t('import.fact.merged') : t(`import.fact.${direct ? 'direct' : open ? 'public' : 'private'}`),
    archived && !merged && t('import.fact.archived'),
    name !== '' && `#${name}` !== label && label.startsWith('#') && t('import.fact.was', { name }),
    editedMessages > 0 && t('import.fact.edited', { count: editedMessages }),
  ];
  return (
    <>
      <bdi className={styles.strong}>{label}</bdi>
      <p className={styles.note}>
        {why === ''
          ? facts.filter(Boolean).join(' · ')
          : `${t('import.skipped')}: ${reasonText(why, whyText)}`}
      </p>
      {historyIn !== '' && <p className={styles.note}>{t('import.historyIn', { title: historyIn })}</p>}
      {lateMessages > 0 && <p className={styles.note}>{t('import.late', { count: lateMessages })}</p>}
      {why === '' && leftOut.length > 0 && (
        <ul className={styles.inner} aria-label={t('import.skipped')}>
          {leftOut.map(leftOutEntry)}
        </ul>
      )}
    </>
  );
}

function hasAccessNotes({ newReaders, withheldMembers, removedMembers }: ImportReportConversation): boolean {
  return newReaders.length + withheldMembers.length + removedMembers.length > 0;
}

/** Who gains, doesn't get or loses access to a private channel. */
export function AccessNotes({ conversation }: ConversationProps) {
  if (!hasAccessNotes(conversation)) return null;
  return (
    <Notice look="warn">
      {(['newReaders', 'withheldMembers', 'removedMembers'] as const)
        .filter((field) => conversation[field].length > 0)
        .map((field) => (
          <div key={field} className={styles.access}>
            {t(`import.access.${field}`, { name: conversation.label })}
            <Names names={conversation[field]} />
          </div>
        ))}
    </Notice>
  );
}

function leftOutEntry({ kind, why, text, count, names, places }: ImportLeftOut) {
  return (
    <Entry
      key={`${kind} ${why}`}
      count={count}
      text={`${t(`import.kind.${kind}`)}: ${reasonText(why, text)}`}
      // The names of notices are the export's internal types, such as channel_join.
      names={why === 'notice' ? [] : [...new Set([...names, ...places])]}
    />
  );
}

function Entry({
  count,
  text,
  names,
}: {
  readonly count: number;
  readonly text: string;
  readonly names: readonly string[];
}) {
  return (
    <li className={styles.entry}>
      <span className={styles.count}>{numberText(count)}</span>
      <div>
        {text}
        <Names names={names} />
      </div>
    </li>
  );
}

/** `english`: the server's text, for a reason that this page doesn't know. */
function reasonText(why: string, english: string): string {
  return `import.why.${why}` in texts ? t(`import.why.${why as KeysUnder<'import.why'>}`) : english;
}

function omissionText(why: string, english: string): string {
  return `import.omitted.${why}` in texts
    ? t(`import.omitted.${why as KeysUnder<'import.omitted'>}`)
    : english;
}
