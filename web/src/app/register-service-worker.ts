import { trustedScriptUrl } from '../browser/trusted-script-url.js';
import { language } from '../i18n/language.js';

/** Lets the browser store the page's own files (worker/service-worker.ts), if it allows that. */
export async function registerServiceWorker(): Promise<void> {
  if (!('serviceWorker' in navigator) || !import.meta.env.PROD) return;
  // English texts are in the page's own files.
  const url = trustedScriptUrl(
    'service-worker',
    `/service-worker.js${language === 'en' ? '' : `?language=${language}`}`,
  );
  try {
    await navigator.serviceWorker.register(url);
  } catch {
    // If the browser stores nothing, or the page has no HTTPS, the page must be loaded from a node each time.
  }
}
