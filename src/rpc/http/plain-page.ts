import type { OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { securityHeaders } from './security-headers.js';

const style =
  ':root{color-scheme:light dark}body{font:1rem/1.5 system-ui;max-width:32rem;margin:4rem auto;padding:0 1rem}' +
  'button,input{font:inherit;padding:.5rem 1rem}input{max-width:12rem;text-transform:uppercase}strong{overflow-wrap:anywhere}';

const policy =
  "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

/** A script element, and the directives of the security policy that it needs. */
export type PageScript = { readonly html: string; readonly policy: string };

type PlainPage = {
  readonly language: string;
  readonly title: string;
  readonly content: string;
  readonly script?: PageScript | undefined;
};

/** A page of some sentences, for people who come from elsewhere. `content`: HTML; escape what others have written. */
export function sendPlainPage(
  response: ServerResponse,
  status: number,
  { language, title, content, script }: PlainPage,
  headers: OutgoingHttpHeaders = {},
): void {
  response.writeHead(status, {
    ...securityHeaders,
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': script ? `${policy}; ${script.policy}` : policy,
    'cache-control': 'no-store',
    ...headers,
  });
  response.end(
    `<!doctype html><html lang="${language}"><meta charset="utf-8"><meta name="viewport" content="width=device-width">` +
      `<title>${title}</title><style>${style}</style><body><main><h1>Holdfast</h1>${content}</main>${script?.html ?? ''}</body></html>\n`,
  );
}

export function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
