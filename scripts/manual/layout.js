// @ts-check
import { escapeHtml } from './html.js';
import { parts } from './pages.js';

/**
 * @typedef {import('./navigation.js').Group} Group
 * @typedef {import('./render.js').Section} Section
 * @typedef {Pick<import('./pages.js').Page, 'url' | 'title'> & Partial<import('./pages.js').Page>} PageInfo
 */

/**
 * The whole document around a page's content. Everything but the search works without scripts.
 * @param {PageInfo} page
 * @param {string} content HTML.
 * @param {readonly Group[]} groups
 * @param {readonly Section[]} sections
 */
export function layout(page, content, groups = [], sections = []) {
  const tabs = parts
    .map((part) => link(`/help/${part.folder}/`, part.name, part === page.part && 'true'))
    .join('');
  const lists = groups
    .map(({ title, entries }) => {
      const items = entries.map(
        ({ label, page: { url } }) => `<li>${link(url, label, url === page.url && 'page')}</li>`,
      );
      return `${title && `<p>${escapeHtml(title)}</p>`}<ul>${items.join('')}</ul>`;
    })
    .join('');
  const outline = sections
    .filter(({ depth }) => depth === 2)
    .map(({ id, title }) => `<li>${link(`#${id}`, title)}</li>`);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(page.title)} · Holdfast Help</title>
<link rel="icon" href="/help/assets/icon.svg">
<link rel="stylesheet" href="/help/assets/manual.css">
<script src="/help/assets/appearance.js"></script>
<script type="module" src="/help/assets/search.js"></script>
</head>
<body>
<a class="skip" href="#_content">Skip to content</a>
<header>
<a class="brand" href="/help/" aria-label="Holdfast Help"><img src="/help/assets/icon.svg" alt="" width="28" height="28"><span>Holdfast Help</span></a>
<nav class="tabs" aria-label="Guides">${tabs}</nav>
<div class="search" role="search"><input type="search" placeholder="Search the manual" aria-label="Search the manual" autocomplete="off"><div class="results" hidden><p role="status"></p><ul></ul></div></div>
<a class="app" href="/">Open Holdfast</a>
</header>
<details class="menu"><summary>${page.part?.name ?? 'Contents'}</summary><nav aria-label="Pages"><div class="tabs">${tabs}</div>${lists}</nav></details>
<div class="columns">
${lists && `<nav class="pages" aria-label="Pages">${lists}</nav>`}
<main id="_content">
${page.isGenerated ? '<p class="generated">Reference, generated from the source code</p>' : ''}
${content}
${neighbors(page, groups)}
</main>
${outline.length > 1 ? `<nav class="outline" aria-label="On this page"><p>On this page</p><ul>${outline.join('')}</ul></nav>` : ''}
</div>
</body>
</html>
`;
}

/** The content of the front page. */
export function homeContent() {
  const cards = parts.map(
    ({ folder, name, summary }) => `<a href="/help/${folder}/"><h2>${name}</h2><p>${summary}</p></a>`,
  );
  return `<h1>Holdfast Help</h1>
<p>Every server has its own copy of this manual, so you can read it without an internet connection.</p>
<div class="cards">${cards.join('')}</div>
<p>${link('/help/CHANGELOG', 'Changelog')} · ${link('/help/SECURITY', 'Security policy')} · ${link('/help/assets/licenses.txt', 'Third-party licenses')}</p>`;
}

export const notFoundContent = `<h1>Page not found</h1>
<p>The manual has no page at this address. Use the search, or go to the ${link('/help/', 'front page')}.</p>`;

/**
 * @param {PageInfo} page
 * @param {readonly Group[]} groups
 */
function neighbors({ url }, groups) {
  const entries = groups.flatMap((group) => group.entries);
  const index = entries.findIndex(({ page }) => page.url === url);
  if (index < 0) return '';
  const [previous, next] = [entries[index - 1], entries[index + 1]];
  const links = [
    previous ? link(previous.page.url, `← ${previous.label}`) : '<span></span>',
    next ? link(next.page.url, `${next.label} →`) : '',
  ];
  return `<nav class="neighbors" aria-label="Previous and next page">${links.join('')}</nav>`;
}

/**
 * @param {string} url
 * @param {string} label
 * @param {string | false} current The value of `aria-current`.
 */
function link(url, label, current = false) {
  return `<a href="${escapeHtml(url)}"${current ? ` aria-current="${current}"` : ''}>${escapeHtml(label)}</a>`;
}
