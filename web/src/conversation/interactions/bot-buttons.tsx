import { useRef, useState } from 'react';
import { InteractionClient } from '../../../../src/client/rpc/interaction-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import type { Buttons, PressRequest } from '../../../../src/client/rpc/interaction-client.js';
import { systemRandom } from '../../../../src/client/async/random.js';
import { isMisleading } from '../../../../src/client/display-text/button-text.js';
import { LabelledLink } from '../formatting/labelled-link.js';
import styles from './interactions.module.css';

type BotButtonsProps = Pick<Buttons, 'buttons'> &
  Pick<PressRequest, 'conversationId' | 'seq' | 'ephemeralId'>;

export function BotButtons({ buttons, ...place }: BotButtonsProps) {
  const { session } = useSession();
  const { busy, problem, run } = useAction();
  const [pressed, setPressed] = useState('');
  // A press that has failed is repeated with its id.
  const unconfirmed = useRef(new Map<string, string>());
  const views = buttons.map(({ id, rowId, label, style, url }) => {
    const key = JSON.stringify([rowId, id]);
    const press = async () => {
      const clientPressId = unconfirmed.current.get(key) ?? systemRandom.id();
      unconfirmed.current.set(key, clientPressId);
      setPressed('');
      await InteractionClient.of(session.client).press({ ...place, buttonId: id, rowId, clientPressId });
      unconfirmed.current.delete(key);
      setPressed(label);
    };
    return url === undefined ? (
      <Button
        key={key}
        look={style === 'primary' ? 'main' : (style ?? 'quiet')}
        // A disabled button would lose the focus.
        aria-disabled={busy}
        onClick={({ detail: clicks }) => {
          if (!busy && clicks < 2) void run(press);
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
  });
  return (
    <div data-tool>
      {[...new Set(buttons.map(({ rowId }) => rowId))].map((rowId) => (
        <div key={rowId ?? ''} className={styles.row}>
          {views.filter((_, at) => buttons[at]?.rowId === rowId)}
        </div>
      ))}
      <p className={styles.note} aria-live="polite">
        {pressed !== '' && t('messages.bot.pressed', { label: pressed })}
      </p>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </div>
  );
}
