import { isFields, objects, word, type Fields } from '../source/json-values.js';

/** Lines that Slack writes, by the beginnings of their subtypes, so that the newer ones of each family are included. */
const families =
  `channel group mpdm mpim app_conversation bot reminder sh_room joiner prejoin welcome_party slack_connect
  canvas tabbed_canvas folder_item automatic_ai workflow_channel code_channel agent_view pinned_item unpinned_item
  retention_threshold play_sound document_mention ekm_access_denied`.split(/\s+/);
const notices = new RegExp(`^(?!bot_message$)(?:${families.join('|')})(?:_|$)`);
const editLog = /^message_(?:changed|deleted|replied|locked)$/;
/** These have what a person or a bot wrote, even if Slack's words are around it. */
const written = /^(?:(?:bot|me)_message|(?:thread|reply)_broadcast|file_\w+|slackbot_response|tombstone|)$/;

/** Why an entry is nobody's message; undefined if it is one, or may be. */
export function whyNoMessage(entry: Fields): 'notice' | 'edit_log' | undefined {
  const subtype = word(entry.subtype);
  if (editLog.test(subtype)) return 'edit_log';
  // Slack's apps give this id to what people type.
  if (written.test(subtype) || word(entry.client_msg_id) !== '') return undefined;
  if (notices.test(subtype)) return 'notice';
  // What people write during a huddle is its thread, which needs a first message.
  if (subtype === 'huddle_thread') return entry.reply_count || entry.text ? undefined : 'notice';
  // Of unknown subtypes, only a bare sentence about its own author is a notice: "@ann has done something".
  const isBare = ['blocks', 'attachments', 'files'].every((name) => objects(entry[name]).length === 0);
  const subject = /^<@(\w+)(?:\|[^<>]*)?> [^\n]*$/.exec(word(entry.text))?.[1];
  return isBare && !isFields(entry.file) && subject !== undefined && subject === entry.user
    ? 'notice'
    : undefined;
}
