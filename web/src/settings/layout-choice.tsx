import { PreferenceClient } from '../../../src/client/rpc/preference-client.js';
import type { Layout } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { cacheOwnLayout, useOwnLayout } from '../session/layout.js';
import { useSession } from '../session/session-context.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';

/** Chooses the layout for all of the user's devices. */
export function LayoutChoice() {
  const { client } = useSession().session;
  const { problem, run } = useAction();
  const choose = async (layout: Layout | undefined) => {
    await PreferenceClient.of(client).setLayout(layout);
    cacheOwnLayout(layout);
  };
  return (
    <>
      <RadioGroup<Layout | ''>
        label={t('settings.layout')}
        hint={t('settings.layoutHint')}
        value={useOwnLayout() ?? ''}
        options={[
          ['', t('settings.layoutDefault')],
          ['bubbles', t('settings.layoutBubbles')],
          ['team', t('settings.layoutTeam')],
        ]}
        onValue={(layout) => void run(async () => choose(layout === '' ? undefined : layout))}
      />
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </>
  );
}
