/** Keys of drills and of expiry warnings. */
export const drillKeys = {
  /** The first parts of the keys of a person's deliveries, which are rows as in an urgent message's timeline. */
  deliveryPrefix: (id: string, accountId: string): readonly string[] => [
    's',
    'service',
    'drt',
    id,
    accountId,
  ],
};
