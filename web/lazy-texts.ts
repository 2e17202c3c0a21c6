import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath } from 'vite';
import type { Plugin } from 'vite';

/** How the keys in locales/page begin that the first page uses: whole areas, and a few texts of others. */
const eager = [
  'app.',
  'common.',
  'conversation.',
  'list.',
  'welcome.',
  'calls.missed',
  'calls.unanswered',
  'calls.videoCall',
  'calls.voiceCall',
  'calls.wasDeclined',
  'lost.useAnyway',
  'menus.noServer.',
  'messages.savedCopy',
  'messages.savedNewest',
];
const prefix = 'texts-';

const path = (name: string) => normalizePath(fileURLToPath(new URL(name, import.meta.url)));
const catalogue = path('../locales/page/en.json');

const texts = Object.entries(JSON.parse(readFileSync(catalogue, 'utf8')) as Record<string, string>);

/** The first part of a key. Undefined for the texts of the first page. */
function lazyAreaOf(key: string): string | undefined {
  return eager.some((start) => key.startsWith(start)) ? undefined : key.split('.')[0];
}

const areas = [...new Set(texts.flatMap(([key]) => lazyAreaOf(key) ?? []))];

function textsOf(area: string | undefined): string {
  return JSON.stringify(Object.fromEntries(texts.filter(([key]) => lazyAreaOf(key) === area)));
}

/** Makes a module of each area's other English texts. Every file with a string that begins like their keys imports it. */
export function lazyTexts(): Plugin {
  return {
    name: 'lazy-texts',
    apply: 'build',
    enforce: 'pre',
    resolveId: (id) => (id.startsWith(prefix) ? `\0${id}` : undefined),
    load(id) {
      if (id === catalogue) return textsOf(undefined);
      if (!id.startsWith(`\0${prefix}`)) return undefined;
      const added = textsOf(id.slice(prefix.length + 1));
      return `import { english } from ${JSON.stringify(path('src/i18n/translate.ts'))};\nObject.assign(english, ${added});`;
    },
    transform(code, id) {
      if (!id.startsWith(path('src/')) || !/\.tsx?$/.test(id)) return undefined;
      const keys = code.match(/(?<=['"`])\w+\.[\w.]*/g) ?? [];
      const used = areas.filter((area) => keys.some((key) => lazyAreaOf(key) === area));
      return { code: code + used.map((area) => `\nimport '${prefix}${area}';`).join(''), map: null };
    },
  };
}
