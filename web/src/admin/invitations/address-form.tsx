import { useRef, useState } from 'react';
import { invitationLimits, type SkippedEntry } from '../../../../src/client/mail/invitation-client.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { TextArea } from '../../ui/controls/text-area.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import styles from './invitations.module.css';
import { InvitationReview, Lines, defaultChoices, skippedLine, type Reviewed } from './invitation-review.js';
import { useInvitations } from './use-invitations.js';

type AddressFormProps = {
  /** False: there is no mail server, so addresses are only stored. */
  readonly canSend: boolean;
  /** The number of unused accounts without an address. */
  readonly unaddressed: number;
  readonly onSent?: () => void;
};

/** Takes pasted addresses or a file, and shows what was understood before anything is sent. */
export function AddressForm({ canSend, unaddressed, onSent }: AddressFormProps) {
  const client = useInvitations();
  const [text, setText] = useState('');
  const [reviewed, setReviewed] = useState<Reviewed & { readonly isFile: boolean }>();
  const [choices, setChoices] = useState(defaultChoices);
  const [faulty, setFaulty] = useState<readonly SkippedEntry[]>([]);
  const [refusal, setRefusal] = useState('');
  const [done, setDone] = useState('');
  const [hasLeft, setLeft] = useState(false);
  const picker = useRef<HTMLInputElement>(null);
  const { busy, problem, run } = useAction();

  const review = async (source: Blob) => {
    setDone('');
    setFaulty([]);
    const isTooLarge = source.size > invitationLimits.bytes;
    const content = isTooLarge ? undefined : await source.arrayBuffer().catch(() => undefined);
    setRefusal(content ? '' : isTooLarge ? t('invite.tooLarge') : t('invite.unreadable'));
    if (!content) return;
    const { people, skipped, ignoredColumns } = await client.readList(new Uint8Array(content));
    const all = [...people, ...skipped.flatMap(({ person }) => person ?? [])];
    const results = await client.invite({ people: all, addressOnly: !canSend, validateOnly: true });
    setReviewed({ results, skipped, ignoredColumns, isFile: source instanceof File });
    setLeft(true);
  };

  if (reviewed) {
    return (
      <InvitationReview
        {...reviewed}
        canSend={canSend}
        unaddressed={unaddressed}
        choices={choices}
        onChoices={setChoices}
        onBack={() => setReviewed(undefined)}
        onSent={(count) => {
          const left = reviewed.skipped.filter(
            ({ reason }) => reason === 'noAddress' || reason === 'invalidAddress',
          );
          setFaulty(left);
          // The whole list stays to be corrected, because a row's meaning depends on the titles and on the other rows.
          if (left.length === 0 && !reviewed.isFile) setText('');
          if (left.length === 0) setChoices(defaultChoices());
          setReviewed(undefined);
          setDone(canSend ? t('invite.queued', { count }) : t('invite.saved', { count }));
          onSent?.();
        }}
      />
    );
  }
  return (
    <form
      className={styles.fields}
      onSubmit={(event) => {
        event.preventDefault();
        void run(async () => review(new Blob([text])));
      }}
    >
      {done !== '' && <Notice look="good">{done}</Notice>}
      <Lines title={t('invite.needsCorrection', { count: faulty.length })} lines={faulty.map(skippedLine)} />
      {faulty.length > 0 && <Notice>{t('invite.correctionHint')}</Notice>}
      <TextArea
        label={t('invite.addresses')}
        hint={t('invite.addressesHint')}
        placeholder="ann@example.org, Ben Lee <ben@example.org>"
        rows={4}
        autoCapitalize="none"
        spellCheck={false}
        autoFocus={hasLeft}
        value={text}
        onValue={setText}
      />
      {(refusal || problem) !== '' && <Notice look="bad">{refusal || problem}</Notice>}
      <div className={styles.buttons}>
        <Button type="submit" look="main" busy={busy} disabled={text.trim() === ''}>
          {t('invite.review')}
        </Button>
        <Button disabled={busy} onClick={() => picker.current?.click()}>
          {t('invite.chooseFile')}
        </Button>
        <input
          ref={picker}
          type="file"
          accept=".csv,.tsv,.txt,text/csv,text/plain"
          hidden
          onChange={({ target }) => {
            const file = target.files?.[0];
            if (file) void run(async () => review(file)).then(() => (target.value = ''));
          }}
        />
      </div>
    </form>
  );
}
