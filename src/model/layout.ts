/** How the page arranges conversations and messages. 'team': full-width rows, and one line for each conversation. */
export type Layout = 'bubbles' | 'team';

/** What a person chooses for all devices. Without `layout`, the service's default applies. */
export type Preferences = { readonly layout?: Layout };
