import type { PageRequest } from '../context/types.js';

/** `withinWords`: also finds names that only contain a word of the text. `withBots`: also available bots. */
export type PeopleRequest = PageRequest & {
  readonly text: string;
  readonly withinWords?: boolean;
  readonly withBots?: boolean;
};
