import { useEffect, useState } from 'react';
import { draftName } from '../session/drafts/draft-name.js';
import { useForwardTargets, type ForwardTarget } from '../conversation/message-actions/forward-dialog.js';
import { chosenFiles } from '../files/upload/chosen-files-store.js';
import { useChat, useSession } from '../session/session-context.js';
import { Avatar } from '../people/avatar.js';
import { PageHeader } from '../connection/page-header.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { go } from '../navigation/route.js';
import { TextField } from '../ui/controls/text-field.js';
import { forNames } from '../ui/input/typing.js';
import { t } from '../i18n/translate.js';
import { isShown, routeOf } from '../model/conversations/routes.js';
import { forgetShared, readShared, type SharedContent } from '../browser/shared-content.js';
import styles from './share-page.module.css';

/** Asks for which conversation something from another app is, and puts it into the field for writing there. */
export function SharePage() {
  const { conversations } = useChat();
  const { drafts, saved } = useSession();
  const [shared, setShared] = useState<SharedContent | 'none'>();
  const [query, setQuery] = useState('');
  const places = useForwardTargets(query.trim());
  useEffect(() => {
    readShared().then(
      (found) => setShared(found ?? 'none'),
      () => setShared('none'),
    );
  }, []);

  const choose = ({ target }: ForwardTarget) => {
    if (!shared || shared === 'none') return;
    const route = routeOf(target);
    const known = conversations.find((one) => isShown(one, route));
    const draft = draftName(known ? { conversationId: known.id } : target);
    const texts = [drafts.get(draft), shared.text].filter((text) => text !== '');
    drafts.set(draft, texts.join('\n'));
    if (shared.files.length > 0) void chosenFiles.add(`${saved.accountId} ${draft}`, shared.files);
    void forgetShared();
    go(route);
  };
  if (!shared) return <PaneLoading />;
  if (shared === 'none') {
    return (
      <div className={styles.page}>
        <PageHeader title={t('sharing.share')} />
        <p className={styles.lead}>{t('sharing.nothing')}</p>
      </div>
    );
  }
  return (
    <div className={styles.page}>
      <PageHeader title={t('sharing.share')} />
      <div className={styles.scroller}>
        <blockquote className={styles.content}>
          {shared.text}
          {shared.files.length > 0 && <p>{t('sharing.files', { count: shared.files.length })}</p>}
        </blockquote>
        <p className={styles.lead}>{t('sharing.lead')}</p>
        <TextField
          label={t('messages.findConversation')}
          type="search"
          {...forNames}
          value={query}
          onValue={setQuery}
        />
        <ul className={styles.places} aria-label={t('messages.conversations')}>
          {places.map((place) => (
            <li key={place.key}>
              <button type="button" className={styles.place} onClick={() => choose(place)}>
                <Avatar
                  name={place.name}
                  of={place.of}
                  size="small"
                  group={place.isGroup}
                  picture={place.picture}
                />
                <span className={styles.name}>{place.isOwn ? t('common.notes') : place.name}</span>
              </button>
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
