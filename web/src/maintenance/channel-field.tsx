import type { Conversation } from '../../../src/client/types.js';
import { isEncrypted } from '../../../src/model/content/encryption.js';
import { t } from '../i18n/translate.js';
import { channelTitle } from '../model/conversations/channel-name.js';
import { useChat } from '../session/session-context.js';
import { SelectField } from '../ui/controls/select-field.js';

/** The user's channels that aren't archived for everyone, by title. */
export function useChannels(): readonly Conversation[] {
  return useChat()
    .conversations.filter(({ id, group }) => group && !group.readOnly && !isEncrypted(id))
    .sort((one, other) => one.title.localeCompare(other.title));
}

type ChannelFieldProps = {
  readonly channels: readonly Conversation[];
  /** Empty until the user has chosen. */
  readonly value: string;
  readonly onValue: (id: string) => void;
  readonly hint?: string;
  readonly problem?: string | undefined;
};

export function ChannelField({ channels, ...field }: ChannelFieldProps) {
  const options = channels.map((one) => [one.id, channelTitle(one)] as const);
  return (
    <SelectField
      {...field}
      label={t('common.group')}
      options={field.value === '' ? [['', t('monitors.chooseChannel')], ...options] : options}
    />
  );
}
