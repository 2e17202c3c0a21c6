import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath } from 'vite';
import type { Plugin } from 'vite';

/** The first parts of keys in locales/page that the first page does not use. */
const areas =
  'activity admin bots cluster customEmoji details directory folders links log reminders search security settings shortcuts unread teams'.split(
    ' ',
  );
const prefix = 'texts-';

const path = (name: string) => normalizePath(fileURLToPath(new URL(name, import.meta.url)));
const catalogue = path('../locales/page/en.json');

function textsOf(isWanted: (area: string) => boolean): string {
  const all = Object.entries(JSON.parse(readFileSync(catalogue, 'utf8')) as Record<string, string>);
  return JSON.stringify(Object.fromEntries(all.filter(([key]) => isWanted(key.replace(/\..*/, '')))));
}

/** Makes a module of each area's English texts. Every file with a string that begins with `area.` imports it. */
export function lazyTexts(): Plugin {
  return {
    name: 'lazy-texts',
    apply: 'build',
    enforce: 'pre',
    resolveId: (id) => (id.startsWith(prefix) ? `\0${id}` : undefined),
    load(id) {
      if (id === catalogue) return textsOf((area) => !areas.includes(area));
      if (!id.startsWith(`\0${prefix}`)) return undefined;
      const texts = textsOf((area) => id === `\0${prefix}${area}`);
      return `import { english } from ${JSON.stringify(path('src/i18n/translate.ts'))};\nObject.assign(english, ${texts});`;
    },
    transform(code, id) {
      if (!id.startsWith(path('src/')) || !/\.tsx?$/.test(id)) return undefined;
      const used = areas.filter((area) => new RegExp(`['"\`]${area}\\.`).test(code));
      return { code: code + used.map((area) => `\nimport '${prefix}${area}';`).join(''), map: null };
    },
  };
}
