import type { Time } from '../types.js';

/** From `start` to `end`, without `end`. */
export type QuietPeriod = { readonly start: Time; readonly end: Time };

/** A person's own periods, and those of the conversations that have their own hours. */
export type QuietPeriods = {
  readonly periods: readonly QuietPeriod[];
  readonly conversations: readonly {
    readonly conversationId: string;
    readonly periods: readonly QuietPeriod[];
  }[];
};

/** When the quiet hours end that have begun; undefined if it is not quiet. Without a conversation: the person's own. */
export function quietEnd(
  { periods, conversations }: QuietPeriods,
  time: Time,
  conversationId?: string,
): Time | undefined {
  const own = conversations.find((one) => one.conversationId === conversationId);
  return (own?.periods ?? periods).find(({ start, end }) => start <= time && time < end)?.end;
}
