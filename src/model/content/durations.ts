// In milliseconds.
export const minute = 60_000;
export const hour = 60 * minute;
/** Always 24 hours, unlike a day in a time zone. */
export const day = 24 * hour;
