export const socketPath = '/slack/socket';
/** A ticket follows it. */
export const responsePath = '/slack/response/';
