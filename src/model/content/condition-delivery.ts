/** How far the system alert about a health condition has got, in the order of `ConditionDelivery` in the API. */
export const conditionDeliveries = ['pending', 'posted', 'delivered', 'undelivered'] as const;
export type ConditionDelivery = (typeof conditionDeliveries)[number];
