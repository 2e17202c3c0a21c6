import { useEffect, useState } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import { ClientError } from '../../../src/client/client-error.js';
import { maxNameLength } from '../../../src/client/rules/limits.js';
import type { GroupSummary, InvitedGroup } from '../../../src/client/types.js';
import { usePeople, useSession } from '../session/session-context.js';
import { Avatar } from '../people/avatar.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { PageHeader } from '../connection/page-header.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { go, readdress } from '../navigation/route.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import styles from './join-page.module.css';

type Asked =
  | { readonly state: 'loading' | 'unknown' }
  | { readonly state: 'ended'; readonly why: string }
  | InvitedGroup;

/**
 * Shows the group of a link before the user joins it. `code`: of an invitation, or the handle of an open
 * group.
 */
export function JoinPage({ code }: { readonly code: string }) {
  const { client } = useSession().session;
  const { busy, problem, run } = useAction();
  const [asked, setAsked] = useState<Asked>({ state: 'loading' });
  // Codes of invitations are longer than handles.
  const isHandle = code.length <= maxNameLength;
  useEffect(() => {
    const find = isHandle ? findOpen(client, code) : client.groups.getInvitation(code);
    find.then(setAsked, (error: unknown) => {
      const ended = error instanceof ClientError && error.final;
      // After a temporary error, the user can still try to join.
      setAsked(ended ? { state: 'ended', why: error.message } : { state: 'unknown' });
    });
  }, [client, code, isHandle]);

  const join = () =>
    run(async () => {
      const { id } = await client.groups.join(isHandle ? { handle: code } : { invitation: code });
      go({ page: 'conversation', id });
    });
  const group = 'group' in asked ? asked.group : undefined;
  const archiveId = isHandle && group?.readOnly ? group.id : undefined;
  // An archived channel can be read, but not joined.
  useEffect(() => {
    if (archiveId !== undefined) readdress({ page: 'conversation', id: archiveId });
  }, [archiveId]);
  const home = () => go({ page: 'home' });
  return (
    <div className={styles.page}>
      <PageHeader title={t('groups.join')} />
      {'state' in asked && asked.state === 'loading' ? (
        <PaneLoading />
      ) : (
        <div className={styles.question}>
          {group && <Avatar name={group.title} size="large" group />}
          <h2 className={styles.title}>{titleOf(asked)}</h2>
          {group ? (
            <About group={group} creator={'creator' in asked ? asked.creator : ''} />
          ) : (
            <p className={styles.text}>{'why' in asked ? asked.why : t('groups.joinText')}</p>
          )}
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
          <div className={styles.choice}>
            {'why' in asked ? (
              <Button onClick={home}>{t('common.backToConversations')}</Button>
            ) : group?.joined === true ? (
              <Button look="main" onClick={() => go({ page: 'conversation', id: group.id })}>
                {t('groups.openGroup')}
              </Button>
            ) : (
              <>
                <Button onClick={home}>{t('forms.notNow')}</Button>
                <Button look="main" busy={busy} onClick={() => void join()}>
                  {t('groups.joinGroup')}
                </Button>
              </>
            )}
          </div>
        </div>
      )}
    </div>
  );
}

function titleOf(asked: Asked): string {
  if ('group' in asked) {
    const { title, joined } = asked.group;
    return joined
      ? t('groups.youAreIn', { title: isolated(title) })
      : t('groups.joinQuestion', { title: isolated(title) });
  }
  return asked.state === 'ended' ? t('groups.linkToNowhere') : t('groups.youAreInvited');
}

export function About({ group, creator }: { readonly group: GroupSummary; readonly creator: string }) {
  const { handle, memberCount, topic, joined, readReceipts } = group;
  const people = usePeople();
  const members = t('common.members', { count: memberCount });
  return (
    <>
      <p className={styles.text}>
        {handle !== '' && `${isolated(`#${handle}`)} · `}
        {creator === '' || joined
          ? members
          : t('groups.invitesYou', { members, name: people.nameOf(creator) })}
      </p>
      {topic !== '' && <p className={styles.text}>{topic}</p>}
      {readReceipts === 'required' && <p className={styles.text}>{t('groups.showsReaders')}</p>}
    </>
  );
}

/** Throws the server's error if there is no open group with this handle. */
async function findOpen(client: ChatClient, handle: string): Promise<InvitedGroup> {
  const { items } = await client.groups.list({ pattern: handle.replace(/[*?]/g, '') });
  const [group] = items;
  if (group) return { group, creator: '' };
  const { id, title, group: own } = await client.getConversation({ handle });
  const { topic = '', memberCount = 0 } = own ?? {};
  return { group: { id, handle, title, topic, memberCount, joined: true }, creator: '' };
}
