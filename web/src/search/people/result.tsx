import type { ReactNode } from 'react';
import type { GroupSummary, Profile } from '../../../../src/client/types.js';
import { EncryptedMark } from '../../model/conversations/encrypted-mark.js';
import { Avatar } from '../../people/avatar.js';
import { formatRoute, type Route } from '../../navigation/route.js';
import { NameText } from '../../people/name-text.js';
import { shortDate } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { PlaceIcon } from '../names/place-icon.js';
import { placeOfGroup } from '../names/places.js';
import styles from './people-results.module.css';
import type { Suggested } from './suggested.js';

/** Somebody or something to open, with its address. */
export type Result = {
  readonly key: string;
  readonly route: Route;
  readonly face: ReactNode;
  readonly name: ReactNode;
  readonly note: string;
};

type ResultLinkProps = { readonly result: Result; readonly onChosen?: (() => void) | undefined };

/** The row of a result. */
export function ResultLink({ result, onChosen }: ResultLinkProps) {
  const { route, face, name, note } = result;
  return (
    <a href={formatRoute(route)} className={styles.person} onClick={onChosen}>
      <span className={styles.face}>{face}</span>
      <span className={styles.text}>
        <span className={styles.name}>{name}</span>
        <span className={styles.since}>{note}</span>
      </span>
    </a>
  );
}

/** `suggestion`: says why the person is shown. `me`: the user's account id, who finds their notes. */
export function personResult(
  { accountId, username, displayName, status, createTime }: Profile,
  me: string,
  suggestion?: Suggested,
): Result {
  const self = accountId === me;
  const name = displayName || username;
  const reasons = self
    ? [t('common.onlyYou')]
    : [suggestion && reasonFor(suggestion), status].filter(Boolean);
  const note = [(self || displayName) && isolated(`@${username}`), reasons[0]].filter(Boolean).join(' · ');
  return {
    key: accountId,
    route: { page: 'with', username },
    face: <Avatar name={name} of={username} size="tiny" />,
    name: self ? t('common.notes') : <NameText name={name} />,
    note: note || t('finding.hereSince', { day: shortDate(createTime) }),
  };
}

/** The encrypted direct conversation with a person. */
export function encryptedResult(profile: Profile, id: string): Result {
  const { face, name } = personResult(profile, '');
  return {
    key: id,
    route: { page: 'conversation', id },
    face,
    name: (
      <>
        {name} <EncryptedMark id={id} />
      </>
    ),
    note: t('encrypted.mark'),
  };
}

function reasonFor({ group, isNew = false }: Suggested): string {
  if (group !== undefined) return t('beginnings.inGroup', { title: group });
  return isNew ? t('beginnings.newHere') : '';
}

export function groupResult(group: GroupSummary, isPrivate = false): Result {
  const { id, title, handle, memberCount, joined } = group;
  const place = placeOfGroup(group, isPrivate);
  return {
    key: id,
    route: place.route,
    face: <PlaceIcon place={place} />,
    name: (
      <>
        <span className="hidden-but-read">{t('common.group')} </span>
        {title}
      </>
    ),
    note: [
      handle !== '' && handle !== title && isolated(`#${handle}`),
      t('common.members', { count: memberCount }),
      !joined && t('finding.join'),
    ]
      .filter(Boolean)
      .join(' · '),
  };
}
