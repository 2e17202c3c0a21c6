// The manual's search. It runs in the browser, and loads the text of all sections when the field first gets the focus.
const box = document.querySelector('.search');
const field = box.querySelector('input');
const results = box.querySelector('.results');
const status = results.querySelector('p');
const list = results.querySelector('ul');
const maxResults = 20;
const excerptLength = 160;

let loading;

async function createSearch() {
  const [{ default: MiniSearch }, response] = await Promise.all([
    import('./minisearch.js'),
    fetch('/help/assets/search.json'),
  ]);
  const sections = await response.json();
  const index = new MiniSearch({ fields: ['title', 'page', 'text'] });
  await index.addAllAsync(
    sections.map((section, id) => ({ ...section, id })),
    { chunkSize: 50 },
  );
  const options = {
    boost: { title: 4, page: 2 },
    boostDocument: (id) => sections[id].weight,
    prefix: (term) => term.length > 2,
  };
  return (query) => {
    let hits = index.search(query, { ...options, combineWith: 'AND' });
    // Allow for typos, and for words that the manual doesn't use.
    if (hits.length === 0) hits = index.search(query, { ...options, fuzzy: 0.2 });
    return hits.slice(0, maxResults).map(({ id, terms }) => ({ ...sections[id], terms }));
  };
}

/** Resolves to undefined after a failure. The next call tries again. */
function load() {
  loading ??= createSearch().catch(() => (loading = undefined));
  return loading;
}

function element(name, ...children) {
  const node = document.createElement(name);
  node.append(...children);
  return node;
}

/** The text around the longest matching word, with all matches marked. */
function excerpt(text, terms) {
  const words = terms
    .toSorted((a, b) => b.length - a.length)
    .map((term) => term.replaceAll(/[$^*+?.()|[\]{}\\]/g, '\\$&'));
  const at = text.search(new RegExp(`\\b${words[0]}`, 'i'));
  const start = at < 50 ? 0 : text.lastIndexOf(' ', at - 40) + 1;
  const end = `${text} `.indexOf(' ', Math.min(start + excerptLength, text.length));
  return `${start > 0 ? '… ' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`
    .split(new RegExp(`\\b(${words.join('|')})\\b`, 'i'))
    .map((piece, index) => (index % 2 === 1 ? element('mark', piece) : piece));
}

function resultItem({ url, part, page, title, text, terms }) {
  const link = element(
    'a',
    element('small', [part, page].filter(Boolean).join(' › ')),
    element('strong', title),
    element('span', ...excerpt(text, terms)),
  );
  link.href = url;
  return element('li', link);
}

async function update() {
  const query = field.value.trim();
  results.hidden = query === '';
  if (list.children.length === 0) status.textContent = 'Searching…';
  const search = await load();
  if (field.value.trim() !== query) return;
  const hits = search?.(query) ?? [];
  list.replaceChildren(...hits.map(resultItem));
  if (!search) status.textContent = "Couldn't load the search. Check your connection and try again.";
  else status.textContent = hits.length === 0 ? `No results for “${query}”.` : '';
}

field.addEventListener('focus', update);
field.addEventListener('input', update);

box.addEventListener('keydown', (event) => {
  const stops = [field, ...list.querySelectorAll('a')];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) {
    event.preventDefault();
    stops[stops.indexOf(document.activeElement) + step]?.focus();
  } else if (event.key === 'Enter' && event.target === field && !event.isComposing) stops[1]?.click();
  else if (event.key === 'Escape') {
    field.focus();
    results.hidden = true;
  }
});

for (const type of ['click', 'focusin']) {
  document.addEventListener(type, ({ target }) => {
    if (!box.contains(target) || (type === 'click' && target.closest('a'))) results.hidden = true;
  });
}

document.addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.target === field) return;
  event.preventDefault();
  field.focus();
});

// Keep the current page visible in a long navigation.
const current = document.querySelector('.pages [aria-current]');
if (current) current.closest('.pages').scrollTop = current.offsetTop - innerHeight / 2;
