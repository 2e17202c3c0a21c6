import { interactionLimits as limits } from '../../model/content/interactions.js';

const sentences = {
  message_truncated: 'The text was too long, and was shortened.',
  too_many_buttons: `A message can have ${limits.maxButtons} buttons, totaling ${limits.maxButtonBytes} bytes. The others are named in the text.`,
  button_url_unsupported: `A button can only open an HTTP or HTTPS URL of up to ${limits.maxUrlLength} characters. Other buttons are named in the text.`,
  button_too_large: `A button needs one-line IDs of up to ${limits.maxIdLength} characters, and a value of up to ${limits.maxValueLength}. Other buttons are named in the text.`,
  button_label_truncated: `A button's label was shortened to ${limits.maxLabelLength} characters.`,
  duplicate_action_id:
    'Several buttons have the same block_id and action_id. Only their values tell them apart.',
  element_unsupported: "Menus, pickers and inputs can't be used. They are named in the text.",
  private_element_hidden: 'Elements with visible_to_user_ids are shown to nobody.',
  buttons_unsupported:
    "Alerts, and posts with a token of scope post, can't have buttons or menus. They are named in the text.",
  blocks_unsupported:
    "A block or an element can't be shown. The text tells readers that something is missing.",
  invalid_field_ignored: 'A field was ignored:',
};

export type Warning = keyof typeof sentences;

/** What a request asked for, and Holdfast could not do although it took the request. */
export class Warnings {
  private readonly messages = new Map<Warning, string>();

  /** The first `detail` of a warning is kept. */
  add(warning: Warning, detail = ''): void {
    if (!this.messages.has(warning)) this.messages.set(warning, `${sentences[warning]} ${detail}`.trim());
  }

  /** Adds them to a response in Slack's form, which its clients write to their logs. */
  addedTo(response: object): object {
    if (this.messages.size === 0) return response;
    const warnings = [...this.messages.keys()];
    const messages = [...this.messages.values()].map((message) => `[WARN] ${message}`);
    return { ...response, warning: warnings.join(','), response_metadata: { warnings, messages } };
  }
}
