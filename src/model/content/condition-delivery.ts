/** The progress of the system alert about a health condition, in the order of `ConditionDelivery` in the API. */
export const conditionDeliveries = ['pending', 'posted', 'delivered', 'undelivered'] as const;
export type ConditionDelivery = (typeof conditionDeliveries)[number];
