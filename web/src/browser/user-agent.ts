/** Safari on an iPad sends the user agent of a Mac. Only the touch screen tells them apart. */
export function userAgent({
  userAgent: sent,
  maxTouchPoints,
}: Pick<Navigator, 'userAgent' | 'maxTouchPoints'> = navigator): string {
  return maxTouchPoints > 1 ? sent.replace('Macintosh', 'iPad') : sent;
}
