import type { FileInfo } from '../../../chat/context/types.js';

/**
 * Types that browsers show without running anything of them. Everything else is served as bytes, so that nothing
 * that came from people runs in the page: HTML, SVG and scripts can contain programs.
 */
const shown =
  /^(image\/(jpeg|png|gif|webp|avif|bmp)|(video|audio)\/[\w.+-]+|application\/(pdf|ogg)|text\/plain)$/;

/**
 * Safari shows no PDF in a sandbox, and its viewer needs styles of its own. So the policy of a PDF names what the sandbox
 * forbids: no script of a page runs, nothing is loaded, and no form is sent. `nosniff` keeps browsers from taking it for a page.
 */
const policies = {
  shownPdf: "default-src 'none'; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'",
  other: "default-src 'none'; sandbox",
};

/** The headers of a file. `save`: makes a browser save it instead of showing it. */
export function fileHeaders({ id, name, type, size }: FileInfo, save: boolean) {
  const isShown = shown.test(type);
  const text = type === 'text/plain' ? '; charset=utf-8' : '';
  const plain = name.replace(/[^\x20-\x7e]|["\\%]/g, '_');
  const kind = save || !isShown ? 'attachment' : 'inline';
  return {
    'content-type': isShown ? type + text : 'application/octet-stream',
    // RFC 6266: older programs read the first name, all others the second one.
    'content-disposition': `${kind}; filename="${plain}"; filename*=UTF-8''${encoded(name)}`,
    'accept-ranges': 'bytes',
    'cache-control': 'private, no-cache',
    etag: `"${id}-${size}"`,
    'x-content-type-options': 'nosniff',
    'content-security-policy': type === 'application/pdf' && !save ? policies.shownPdf : policies.other,
    // The page of one node shows files from another one if its own has failed.
    'cross-origin-resource-policy': 'cross-origin',
    'referrer-policy': 'no-referrer',
  };
}

/** RFC 8187. */
function encoded(name: string): string {
  return encodeURIComponent(name).replace(
    /['()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
