/** How the page arranges conversations and messages. 'team': full-width rows, and one line for each conversation. */
export type Layout = 'bubbles' | 'team';
