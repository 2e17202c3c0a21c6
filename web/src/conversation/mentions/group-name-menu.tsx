import { suggestedGroups } from '../../../../src/client/input/name-suggestions.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { useOpenGroups } from '../../groups/use-found-groups.js';
import { useChat } from '../../session/session-context.js';
import { Avatar } from '../../people/avatar.js';
import { SuggestionMenu, type SuggestingProps } from '../../ui/menus/suggestion-menu.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/menus/suggestion-menu.module.css';

type GroupNameMenuProps = SuggestingProps & { readonly conversation: { readonly id: string } | undefined };

/** Suggests groups while the user types a name after '#': first their own groups, then open ones. */
export function GroupNameMenu({ conversation, ...typing }: GroupNameMenuProps) {
  const { query } = typing;
  const { conversations } = useChat();
  const { found } = useOpenGroups(query === '' || isEncrypted(conversation?.id) ? undefined : query);
  const own = conversations.map(({ title, group }) => ({ title, handle: group?.handle ?? '' }));
  const options = suggestedGroups(query, [...own, ...found]).map(({ handle: name, title }) => ({
    name,
    view: (
      <>
        <Avatar name={title} size="tiny" group />#{name} <span className={styles.note}>{title}</span>
      </>
    ),
  }));
  return <SuggestionMenu {...typing} label={t('messages.groupsToName')} options={options} sendsComplete />;
}
