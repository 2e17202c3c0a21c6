import { useState } from 'react';
import {
  isSameName,
  personIn,
  targetOfConversation,
} from '../../../../src/client/rules/conversation-names.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { FilePlace } from '../../../../src/client/files/file-transfer.js';
import { isFoundIn } from '../../../../src/client/rules/name-match.js';
import type { Message, Target } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { routeOf } from '../../model/conversations/routes.js';
import { groupPicture } from '../../model/conversations/group-picture.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { usePeopleSearch } from '../../people/use-name-search.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Avatar } from '../../people/avatar.js';
import { Button } from '../../ui/controls/button.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { hasKeys } from '../../ui/input/focus.js';
import { Notice } from '../../ui/feedback/notice.js';
import { go } from '../../navigation/route.js';
import { showToast } from '../../ui/feedback/toast.js';
import { forNames, isConverting } from '../../ui/input/typing.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/message-dialogs.module.css';

type ForwardDialogProps = { readonly messages: readonly Message[]; readonly onClose: () => void };

export type ForwardTarget = {
  /** The username of a person, or the id of a group. */
  readonly key: string;
  readonly name: string;
  /** Determines the colour. */
  readonly of: string;
  readonly isGroup: boolean;
  readonly picture?: FilePlace | undefined;
  /** The conversation with oneself. */
  readonly isOwn?: boolean;
  readonly target: Target;
};

/** Maximum number of conversations in the list. The search finds more. */
const most = 60;

/** Forwards messages to conversations and people. */
export function ForwardDialog({ messages, onClose }: ForwardDialogProps) {
  const { model } = useSession();
  const [query, setQuery] = useState('');
  const [chosen, setChosen] = useState<ReadonlyMap<string, ForwardTarget>>(new Map());
  const [problem, setProblem] = useState('');
  const places = useForwardTargets(query.trim());

  const toggle = (place: ForwardTarget) => {
    const next = new Map(chosen);
    if (!next.delete(place.key)) next.set(place.key, place);
    setChosen(next);
  };
  const forward = async () => {
    const targets = [...chosen.values()].map(({ target }) => target);
    try {
      for (const target of targets) await model.forward(messages, target);
    } catch {
      setProblem(t('messages.forwardNotKept'));
      return;
    }
    onClose();
    const [only] = targets;
    // If there is only one target, show it, because most people want to add something.
    if (only && targets.length === 1) go(routeOf(only));
    else showToast({ text: t('messages.forwarded', { count: targets.length }) });
  };
  return (
    <Dialog title={t('messages.forwardMessages', { count: messages.length })} onClose={onClose}>
      {messages.some(urgentOf) && <Notice look="warn">{t('urgent.forwarded')}</Notice>}
      <input
        type="search"
        className={styles.find}
        aria-label={t('messages.findConversation')}
        placeholder={t('messages.toWhom')}
        {...forNames}
        autoFocus={hasKeys()}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
        onKeyDown={(event) => {
          const [first] = places;
          if (event.key !== 'Enter' || isConverting(event.nativeEvent) || query === '' || !first) return;
          event.preventDefault();
          toggle(first);
          setQuery('');
        }}
      />
      <ul className={styles.places} aria-label={t('messages.conversations')}>
        {places.map((place) => (
          <li key={place.key}>
            <label className={styles.place}>
              <Avatar
                name={place.name}
                of={place.of}
                size="small"
                group={place.isGroup}
                picture={place.picture}
              />
              <span className={styles.name}>{place.isOwn ? t('common.notes') : place.name}</span>
              <input
                type="checkbox"
                className={styles.check}
                checked={chosen.has(place.key)}
                onChange={() => toggle(place)}
              />
            </label>
          </li>
        ))}
      </ul>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={styles.actions}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button look="main" disabled={chosen.size === 0} onClick={() => void forward()}>
          {chosen.size > 1 ? t('messages.forwardTo', { count: chosen.size }) : t('messages.forward')}
        </Button>
      </div>
    </Dialog>
  );
}

/** Unencrypted conversations in which the user can write, latest first, then other people. */
export function useForwardTargets(query: string): readonly ForwardTarget[] {
  const { conversations } = useChat();
  const { saved } = useSession();
  const people = usePeople();
  const { found } = usePeopleSearch(query);
  const toPerson = (username: string, target: Target): ForwardTarget => ({
    key: `@${username.toLowerCase()}`,
    name: people.nameOf(username),
    of: username,
    isGroup: false,
    isOwn: isSameName(username, saved.username),
    target,
  });
  const known = conversations.flatMap((conversation): readonly ForwardTarget[] => {
    const { id, title, group, closed } = conversation;
    const target = targetOfConversation(conversation);
    const username = personIn(conversation);
    if (closed || isEncrypted(id) || (group && !rightsIn(group).post)) return [];
    if (username !== undefined) return [toPerson(username, target)];
    const picture = groupPicture(conversation);
    return group ? [{ key: id, name: title, of: title, isGroup: true, picture, target }] : [];
  });
  const isMeant = ({ name, of }: ForwardTarget) => [name, of].some((text) => isFoundIn(text, query));
  const others = found.map(({ username }) => toPerson(username, { username }));
  const all = new Map([...others, ...known.filter(isMeant)].map((place) => [place.key, place]));
  const keys = new Set([...known.filter(isMeant), ...others].map(({ key }) => key));
  return [...keys].slice(0, most).flatMap((key) => all.get(key) ?? []);
}
