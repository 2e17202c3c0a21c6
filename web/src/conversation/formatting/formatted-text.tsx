import { useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { parseMarkup, sourceOf } from '../../../../src/client/markup/parse-markup.js';
import { teamMentions } from '../../../../src/client/markup/team-mentions.js';
import type { Message } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import styles from './formatted-text.module.css';
import { MessageLinkPreview } from '../link-previews/message-link-preview.js';
import { expectedContent } from '../../../../src/client/outbox/unsent-content.js';
import { unconfirmedContent } from '../../../../src/client/rules/poll-changes.js';
import { PollView } from '../polls/poll-view.js';
import { MayLookUp } from './group-name.js';
import { MarkupView, hasKind } from './markup-view.js';
import { EditableTasks } from './task-box.js';
import { truncateNodes } from './truncate-nodes.js';

type FormattedTextProps = {
  readonly text: string;
  readonly mentions: Message['mentions'];
  readonly teams?: Message['teams'];
  /** The reader, for whom the mentions of their name and of everybody are marked. Undefined: marks none. */
  readonly accountId: string | undefined;
  /** Whether the message is in a group, where `@here` is a mention. */
  readonly inGroup: boolean;
  /** Number of UTF-16 units that are shown before the reader asks for the rest. */
  readonly shownAtFirst: number;
  /** The stored message with this text. Undefined: links have no preview. */
  readonly message?: Message | undefined;
  /** For a text without `message`: whether it is known to be outside of encrypted conversations. */
  readonly isPlain?: boolean;
};

/**
 * A text with its formatting, links and names. Formatting signs are in the page as hidden elements, so that
 * copying includes them.
 */
export function FormattedText(props: FormattedTextProps) {
  const { text, message, isPlain = false } = props;
  // Drafts, waiting messages and earlier versions have only a text.
  const unsent = message ? undefined : expectedContent({ text });
  const poll = unsent ? unconfirmedContent(unsent) : message?.content;
  const mayLookUp = message ? !isEncrypted(message.conversationId) : isPlain;
  if (poll?.type !== 'poll')
    return (
      <MayLookUp value={mayLookUp}>
        <Text {...props} />
      </MayLookUp>
    );
  const show = (line: string) => <Text {...props} text={line} message={undefined} />;
  return (
    <MayLookUp value={mayLookUp}>
      <span hidden>{text}</span>
      <PollView poll={poll} message={message} show={show} />
    </MayLookUp>
  );
}

function Text(props: FormattedTextProps) {
  const { text, mentions, teams, accountId, inGroup, shownAtFirst, message } = props;
  const [isUnfolded, setUnfolded] = useState(false);
  const isWhole = isUnfolded || text.length <= shownAtFirst;
  const all = useMemo(() => {
    if (!inGroup) return parseMarkup(text, mentions);
    // `@here` mentions people without their names.
    const own = mentions?.find((one) => one.accountId === accountId);
    const here = { ...(own ?? { accountId: '', everyone: false }), username: 'here' };
    return parseMarkup(text, [...(mentions ?? []), ...teamMentions(teams, accountId), here]);
  }, [text, mentions, teams, accountId, inGroup]);
  const nodes = useMemo(
    () => (isWhole ? all : truncateNodes(all, shownAtFirst)),
    [all, isWhole, shownAtFirst],
  );
  const view = useMemo(() => <MarkupView nodes={nodes} accountId={accountId} />, [nodes, accountId]);
  return (
    <>
      {message && hasKind(all, 'task') ? <EditableTasks message={message}>{view}</EditableTasks> : view}
      {!isWhole && (
        <FoldedText text={text.slice(sourceOf(nodes).length)} onUnfold={() => setUnfolded(true)} />
      )}
      {message && <MessageLinkPreview message={message} nodes={nodes} />}
    </>
  );
}

type FoldedTextProps = { readonly text: string; readonly onUnfold: () => void };

/**
 * The rest of a long message, and the button that shows it. The text is in the page but hidden, so that selections include
 * it and the browser's own search finds it. A `beforematch` event unfolds it synchronously.
 */
function FoldedText({ text, onUnfold }: FoldedTextProps): ReactNode {
  const rest = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const { current } = rest;
    const unfold = () => flushSync(onUnfold);
    // React knows neither this value nor this event.
    current?.setAttribute('hidden', 'until-found');
    current?.addEventListener('beforematch', unfold);
    return () => current?.removeEventListener('beforematch', unfold);
  }, [onUnfold]);
  return (
    <>
      <span ref={rest} className={styles.folded} hidden>
        {text}
      </span>
      <span data-tool>
        …{' '}
        <button type="button" className={styles.rest} onClick={onUnfold}>
          {t('messages.showAll')}
        </button>
      </span>
    </>
  );
}
