import { userAgent } from '../browser/user-agent.js';

/** Browsers only show notifications for pages with HTTPS or on localhost. */
export function canNotify(): boolean {
  return 'Notification' in window && isSecureContext;
}

/** iPhones and iPads only notify for a web app on the Home Screen, and only over HTTPS. */
export function needsHomeScreen(): boolean {
  return (
    isSecureContext &&
    !canNotify() &&
    /iPhone|iPad/.test(userAgent()) &&
    !matchMedia('(display-mode: standalone)').matches
  );
}
