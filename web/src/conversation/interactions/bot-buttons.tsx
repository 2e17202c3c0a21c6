import { useRef, useState } from 'react';
import {
  InteractionClient,
  type Button as BotButton,
  type Buttons,
  type PressRequest,
} from '../../../../src/client/rpc/interaction-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { systemRandom } from '../../../../src/client/async/random.js';
import { isMisleading } from '../../../../src/client/display-text/button-text.js';
import { LabelledLink } from '../formatting/labelled-link.js';
import styles from './interactions.module.css';

const PressDialog = lazy(async () => (await import('./press-dialog.js')).PressDialog);

type BotButtonsProps = Pick<Buttons, 'buttons'> &
  Pick<PressRequest, 'conversationId' | 'seq' | 'ephemeralId'>;

export function BotButtons({ buttons, ...place }: BotButtonsProps) {
  const { session } = useSession();
  const { busy, problem, run } = useAction();
  const [pressed, setPressed] = useState('');
  // A press that has failed is repeated with its id.
  const unconfirmed = useRef(new Map<string, string>());
  const [askedKey, setAskedKey] = useState('');
  const asked = buttons.find((one) => keyOf(one) === askedKey);
  const viewOf = (button: BotButton, asksFirst: boolean) => {
    const { id, rowId, label, style, url } = button;
    const key = keyOf(button);
    const press = async () => {
      const clientPressId = unconfirmed.current.get(key) ?? systemRandom.id();
      unconfirmed.current.set(key, clientPressId);
      setPressed('');
      setAskedKey('');
      await InteractionClient.of(session.client).press({ ...place, buttonId: id, rowId, clientPressId });
      unconfirmed.current.delete(key);
      setPressed(label);
    };
    return url === undefined || asksFirst ? (
      <Button
        key={key}
        look={style === 'primary' ? 'main' : (style ?? 'quiet')}
        // A disabled button would lose the focus.
        aria-disabled={busy}
        onClick={({ detail: clicks }) => {
          if (busy || clicks > 1) return;
          if (asksFirst) setAskedKey(key);
          else void run(press);
        }}
      >
        {label}
      </Button>
    ) : (
      <LabelledLink
        key={key}
        onOpen={() => void run(press)}
        link={{
          kind: 'labelled',
          href: url,
          title: '',
          isImage: false,
          misleading: isMisleading(label, url),
          parts: [],
        }}
      >
        {label} ·{' '}
      </LabelledLink>
    );
  };
  return (
    <div data-tool>
      {[...new Set(buttons.map(({ rowId }) => rowId))].map((rowId) => (
        <div key={rowId ?? ''} className={styles.row}>
          {buttons.filter((one) => one.rowId === rowId).map((one) => viewOf(one, one.confirm !== undefined))}
        </div>
      ))}
      <p className={styles.note} aria-live="polite">
        {pressed !== '' && t('messages.bot.pressed', { label: pressed })}
      </p>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {asked && (
        <LazyBoundary>
          <PressDialog button={asked} onClose={() => setAskedKey('')}>
            {viewOf(asked, false)}
          </PressDialog>
        </LazyBoundary>
      )}
    </div>
  );
}

function keyOf({ rowId, id }: BotButton): string {
  return JSON.stringify([rowId, id]);
}
