import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { targetOfConversation } from '../../../../src/client/rules/conversation-names.js';
import type { Conversation, GroupSettings, Message, Target } from '../../../../src/client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { routeOf } from '../../model/conversations/routes.js';
import { GroupThreads } from '../threads/group-threads.js';
import { focusIfLost } from '../../ui/input/focus.js';
import { BackLink } from '../../ui/controls/back-link.js';
import { BackIcon, CloseIcon } from '../../ui/icons/icons.js';
import { formatRoute, go, type Part } from '../../navigation/route.js';
import { useHotkeys } from '../../ui/input/use-hotkeys.js';
import { useNarrow } from '../../browser/use-media.js';
import { GroupBots } from '../../bots/group-bots.js';
import { AddPeople } from './add-people.js';
import { DetailTabs, tabName, tabsOf } from './detail-tabs.js';
import { MembersTab } from './members-tab.js';
import { partnerOf, shownName } from '../../model/conversations/partner.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/details.module.css';
import { FileList } from './file-list.js';
import { GroupOverview } from './group-overview.js';
import { GroupSettingsForm } from './group-settings-form.js';
import { Invitations } from './invitations.js';
import { PersonOverview } from './person-overview.js';
import { Reports } from './reports.js';
import { useBlocked, usePeople, useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { useDirect } from '../../people/use-direct.js';

type DetailsProps = {
  readonly part: Part;
  /** Undefined before the first message. */
  readonly conversation: Conversation | undefined;
  readonly target: Target;
  /** The loaded messages of the conversation. */
  readonly messages: readonly Message[];
  /** Something else is going on that Escape ends first, such as editing a message. */
  readonly covered: boolean;
};

/** Pages that open from a tab, and the tab that each returns to. */
const parents: Partial<Record<Part, Part>> = { add: 'members', invitations: 'members', reports: 'details' };

/** The pane beside a conversation: information, members and settings. On phones, it covers the conversation. */
export function Details({ part: asked, conversation, target, messages, covered }: DetailsProps) {
  const isNarrow = useNarrow();
  const partner = partnerOf(conversation, target, useSession().saved.username, usePeople());
  const heading = useRef<HTMLHeadingElement>(null);
  // Kept here, so that a look at another tab doesn't lose them.
  const [changes, setChanges] = useState<Partial<GroupSettings>>({});
  const route = routeOf(conversation ? targetOfConversation(conversation) : target);
  const tabs = conversation ? tabsOf(conversation) : (['details'] as const);
  const isPage =
    conversation !== undefined &&
    (asked === 'threads' || (conversation.group && hasPage(conversation.id, asked)));
  const tab = isPage ? undefined : (tabs.find((one) => one === asked) ?? 'details');
  const part = tab ?? asked;
  const [focusesTopic, setFocusesTopic] = useState(false);
  useEffect(() => {
    if (part !== 'settings') setFocusesTopic(false);
  }, [part]);
  const parent = parents[part];
  const back = formatRoute({ ...route, part: parent });
  const hotkeys = useMemo(() => (covered ? {} : { Escape: () => (location.hash = back) }), [covered, back]);
  useHotkeys(hotkeys);

  // Keyboard users start at the top of a new page, stay on a tab that they chose, and later return to the text field.
  const title = tab ? t('details.details') : titleOf(part, conversation);
  useEffect(() => heading.current?.focus({ preventScroll: true }), [title]);
  useEffect(() => () => void requestAnimationFrame(focusIfLost), []);

  const isBack = parent !== undefined || isNarrow;
  const leave = (
    <BackLink label={parent ? t('details.back') : t('common.close')} href={back}>
      {isBack ? <BackIcon size={22} /> : <CloseIcon />}
    </BackLink>
  );
  return (
    <section className={styles.panel} aria-label={title}>
      <header className={styles.head}>
        {isBack && leave}
        <h2 ref={heading} className={styles.heading} tabIndex={-1}>
          {title}
        </h2>
        <span className={styles.place}>
          <bdi>{shownName(partner)}</bdi>
        </span>
        {!isBack && leave}
      </header>
      {tab && tabs.length > 1 && <DetailTabs tabs={tabs} current={tab} route={route} />}
      <section key={part} className={styles.scroller} aria-label={tab && tabName(tab)}>
        {conversation ? (
          contentOf(part, {
            conversation,
            messages,
            changes,
            onChanges: setChanges,
            focusesTopic,
            onAddTopic: () => setFocusesTopic(true),
          })
        ) : (
          <UnopenedDetails username={target.username ?? ''} />
        )}
      </section>
    </section>
  );
}

function hasPage(id: string, part: Part): boolean {
  return part in parents && !isEncryptedDirect(id) && !(isEncrypted(id) && part === 'invitations');
}

function titleOf(page: Part, conversation: Conversation | undefined): string {
  if (page === 'add') return t('details.addPeople');
  if (page === 'invitations') return t('details.invitations');
  if (page === 'reports') return t('details.reported');
  return conversation?.group?.topics ? t('threads.topics') : t('threads.threads');
}

type Shown = {
  readonly conversation: Conversation;
  readonly messages: readonly Message[];
  readonly changes: Partial<GroupSettings>;
  readonly onChanges: (changes: Partial<GroupSettings>) => void;
  readonly focusesTopic: boolean;
  readonly onAddTopic: () => void;
};

function contentOf(part: Part, { conversation, messages, onAddTopic, ...unsaved }: Shown): ReactNode {
  const { id, group } = conversation;
  if (part === 'files') return <FileList conversationId={id} messages={messages} />;
  if (part === 'threads') return <GroupThreads conversation={conversation} />;
  if (!group || isEncryptedDirect(id)) return <PersonOverview conversation={conversation} />;
  const own = { conversation, group };
  const onDone = () => go({ page: 'conversation', id, part: parents[part] ?? 'details' });
  switch (part) {
    case 'details':
      return <GroupOverview {...own} onAddTopic={onAddTopic} />;
    case 'members':
      return <MembersTab id={id} group={group} messages={messages} />;
    case 'add':
      return <AddPeople {...own} onDone={onDone} />;
    case 'settings':
      return <GroupSettingsForm {...own} {...unsaved} onDone={onDone} />;
    case 'invitations':
      return <Invitations conversation={conversation} />;
    case 'bots':
      return <GroupBots id={id} group={group} />;
    case 'reports':
      return <Reports conversation={conversation} />;
  }
}

/** The details of a person before the first message. */
function UnopenedDetails({ username }: { readonly username: string }) {
  const { model } = useSession();
  const { conversation, problem, reload } = useDirect(username);
  useBlocked();
  if (problem !== '') return <Notice look="bad">{problem}</Notice>;
  if (!conversation) return <PaneLoading />;
  const blocked = model.blocked.hasName(username);
  return <PersonOverview conversation={{ ...conversation, blocked }} onChanged={reload} />;
}
