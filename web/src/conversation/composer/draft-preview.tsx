import { memo, useEffect, useMemo, useState, type RefObject } from 'react';
import { parseMarkup } from '../../../../src/client/markup/parse-markup.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { showPreviews, useShowsPreviews } from '../link-previews/preview-setting.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { showToast } from '../../ui/feedback/toast.js';
import { CloseIcon } from '../../ui/icons/icons.js';
import { typeInto } from '../../ui/input/typing.js';
import { t } from '../../i18n/translate.js';
import styles from './draft-preview.module.css';
import { FormattedText } from '../formatting/formatted-text.js';
import { LinkCard } from '../link-previews/link-card.js';
import type { PreviewResponse } from '../link-previews/link-previews.js';
import { previewsOf } from '../link-previews/message-link-preview.js';
import { expectedContent } from '../../../../src/client/outbox/unsent-content.js';
import { previewedLink, type PreviewedLink } from '../link-previews/previewed-link.js';

type DraftPreviewProps = {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly text: string;
  readonly isGroup: boolean;
  /** False for an edit, whose message is on the screen already: only the card is shown. */
  readonly isNew: boolean;
  /** Undefined before the first message: links have no card yet. */
  readonly conversationId: string | undefined;
};

/** Milliseconds without typing, after which the text is read. */
const pause = 300;
/** Further milliseconds before a site is asked, because a half-typed address leads somewhere else. */
const linkPause = 500;
const unformatted = new Set(['text', 'mark', 'link', 'mention', 'group']);

/** Above the field: how its text will look, if it has formatting, and the card of its link. */
export function DraftPreview({ text, ...rest }: DraftPreviewProps) {
  const [settled, setSettled] = useState('');
  if (text === '' && settled !== '') setSettled('');
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), pause);
    return () => clearTimeout(timer);
  }, [text]);
  return settled !== '' && <Preview {...rest} text={settled} />;
}

const Preview = memo(function Preview({ field, text, isGroup, isNew, conversationId }: DraftPreviewProps) {
  const { client } = useSession().session;
  const own = useMemo(() => [location.origin, ...client.servers], [client]);
  const nodes = useMemo(() => parseMarkup(text), [text]);
  const encrypted = isEncrypted(conversationId);
  const isPoll = !encrypted && expectedContent({ text })?.type === 'poll';
  const link = useShowsPreviews() && !isPoll && !encrypted ? previewedLink(nodes, own) : undefined;
  const isShown = useShowsPreviews('drafts') && isNew;
  const hide = () => {
    showPreviews(false, 'drafts');
    showToast({ text: t('links.draftPreviewOff') });
    field.current?.focus();
  };
  const removeCard = () => {
    const area = field.current;
    if (!area) return;
    const { selectionEnd: caret } = area;
    let added = 0;
    // The field may be ahead of the preview, and may have the link more than once.
    for (;;) {
      const { value } = area;
      const found = previewedLink(parseMarkup(value), own);
      if (!found || found.page !== link?.page) break;
      const end = found.at + found.text.length;
      area.setSelectionRange(found.at, end);
      typeInto(area, `<${found.text}>`);
      if (end <= caret + added) added += 2;
      if (previewedLink(parseMarkup(area.value), own)?.at === found.at + 1) break;
    }
    area.setSelectionRange(caret + added, caret + added);
  };
  return (
    <>
      {isShown && (isPoll || nodes.some(({ kind }) => !unformatted.has(kind))) && (
        <div className={styles.preview} role="group" aria-label={t('links.draftPreview')} tabIndex={0}>
          <IconButton className={styles.hide} label={t('links.hideDraftPreview')} onClick={hide}>
            <CloseIcon size={14} />
          </IconButton>
          <p className={styles.name} aria-hidden="true">
            {t('links.draftPreview')}
          </p>
          <div className={styles.text} dir="auto">
            {/* In a group, it would look up the words after @ on a server. */}
            <DraftText text={text} isGroup={isGroup && !encrypted} isPlain={!encrypted} />
          </div>
        </div>
      )}
      {link && conversationId !== undefined && (
        <Card key={link.page} link={link} conversationId={conversationId} onRemove={removeCard} />
      )}
    </>
  );
});

/** Most names that are looked up for one draft. */
const mostNames = 20;

/** Only a server resolves mentions, so this takes every name of an account for one. */
function DraftText({
  text,
  isGroup,
  isPlain,
}: Pick<DraftPreviewProps, 'text' | 'isGroup'> & { readonly isPlain: boolean }) {
  const people = usePeople();
  const names = isGroup ? text.match(/(?<=(?:^|[\s(*_~])@)[\p{L}\p{N}_.-]*[\p{L}\p{N}]/gu) : undefined;
  const mentions = [...new Set(names)].slice(0, mostNames).flatMap((name) => {
    const found = people.called(name);
    return found ? [{ accountId: found.accountId, username: found.username, everyone: false }] : [];
  });
  return (
    <FormattedText
      text={text}
      mentions={mentions}
      isPlain={isPlain}
      accountId={undefined}
      inGroup={isGroup}
      shownAtFirst={Infinity}
    />
  );
}

type CardProps = {
  readonly link: PreviewedLink;
  readonly conversationId: string;
  readonly onRemove: () => void;
};

function Card({ link, conversationId, onRemove }: CardProps) {
  const previews = previewsOf(useSession().session.client);
  const url = link.page;
  const [answer, setAnswer] = useState<PreviewResponse | undefined>(() =>
    previews.known({ conversationId, url }),
  );
  useEffect(() => {
    let giveUp: (() => void) | undefined;
    const timer = setTimeout(() => (giveUp = previews.want({ conversationId, url }, setAnswer)), linkPause);
    return () => {
      clearTimeout(timer);
      giveUp?.();
    };
  }, [previews, conversationId, url]);
  if (!answer) return null;
  return (
    <div className={styles.card}>
      <LinkCard link={link} preview={answer} isSmall />
      <IconButton label={t('links.removePreview')} onClick={onRemove}>
        <CloseIcon size={18} />
      </IconButton>
    </div>
  );
}
