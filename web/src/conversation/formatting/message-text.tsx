import { memo, type ReactNode } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { classes } from '../../ui/styles/classes.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { isPhone } from '../../browser/use-media.js';
import { beginningOf, isFewEmoji } from '../../model/messages/characters.js';
import styles from './message-text.module.css';

const FormattedText = lazy(async () => (await import('./formatted-text.js')).FormattedText);

/** Longest text in UTF-16 units that is shown completely, and the length of a longer one's beginning. */
const usual = { whole: 3_000, atFirst: 3_000 };
/** About half a screen. */
const onPhone = { whole: 900, atFirst: 600 };
/** Lines of both directions can end on either side. */
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;
/** A text without any of these characters has no formatting. */
const signs = /[*_~`|>#＃@＠:&\\\t\n]|\]\(|www\.|^\s*(?:[-+•]|\d+[.)])/i;

type MessageTextProps = {
  readonly text: string;
  readonly mentions?: Message['mentions'];
  /** Default: those of `message`. */
  readonly teams?: Message['teams'];
  /** Account id of the user, if mentions of them are marked. */
  readonly accountId?: string | undefined;
  readonly inGroup?: boolean;
  /** The stored message with this text. Undefined: links have no preview. */
  readonly message?: Message;
  /** See `FormattedText`. */
  readonly isPlain?: boolean;
  /** Placed at the end of the text, like the time. */
  readonly children?: ReactNode;
  /** A text as wide as the children. The last line leaves as much room, so that they need no line of their own. */
  readonly room?: string | undefined;
};

/** The text of a message. It is shown as typed until the part for formatting is loaded. */
export const MessageText = memo(function MessageText(props: MessageTextProps) {
  const { text, mentions, accountId, inGroup = false, message, isPlain = false, children, room } = props;
  const teams = props.teams ?? message?.teams;
  const { whole, atFirst } = isPhone() ? onPhone : usual;
  const isLong = text.length > whole;
  const shownAtFirst = isLong ? atFirst : whole;
  const typed = beginningOf(text, shownAtFirst);
  const left = rightToLeft.test(text) ? undefined : room;
  return (
    <div
      className={classes(styles.text, isFewEmoji(text) && styles.emoji, left !== undefined && styles.roomy)}
      dir="auto"
    >
      <div
        className={styles.said}
        data-said
        data-room={left}
        style={{ '--time-room': JSON.stringify(left) } as object}
      >
        {isLong || signs.test(text) ? (
          <LazyBoundary
            waiting={
              <>
                {typed}
                <span hidden data-unformatted>
                  {text.slice(typed.length)}
                </span>
              </>
            }
            failed={() => text}
          >
            <FormattedText
              text={text}
              mentions={mentions}
              teams={teams}
              accountId={accountId}
              inGroup={inGroup}
              message={message}
              isPlain={isPlain}
              shownAtFirst={shownAtFirst}
            />
          </LazyBoundary>
        ) : (
          text
        )}
      </div>
      {children}
    </div>
  );
});
