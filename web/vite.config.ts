import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { build, defineConfig, type Plugin, type Rolldown } from 'vite';
import { licencesOf } from '../scripts/licences.js';
import { scriptGroups } from './script-groups.js';
import { themeFallbacks } from './theme-fallbacks.js';

// `npx vite web` serves the page while it is being written; the API is a server's on this machine, by default the
// one that `npm start` runs.
const server = process.env.HOLDFAST_WEB ?? 'http://localhost:8080';

/** The part of the typeface that every text needs. */
const textFont = '/inter-latin-wght-normal-';

/** The worker that colours code, and its grammars. */
const syntaxFiles = 'assets/syntax-[name]-[hash].js';

/** `Features.LightDark` of Lightning CSS. */
const lightDark = 1 << 20;

const path = (name: string) => fileURLToPath(new URL(name, import.meta.url));

/** The oldest browsers that `public/older-browsers.js` lets in. This goes for the styles too. */
const target = ['es2022', 'chrome120', 'firefox125', 'safari16.4', 'ios16.4'];

/** A build of its own: the worker is a classic script, which cannot import what it shares with the page. */
async function buildWorker(): Promise<string> {
  const rolldownOptions = { input: path('worker/service-worker.ts'), output: { format: 'iife' as const } };
  const result = await build({
    configFile: false,
    root: path('.'),
    logLevel: 'warn',
    plugins: [collectModules()],
    build: { target, write: false, rolldownOptions },
  });
  if (!('output' in result)) throw new Error('the build has no service worker');
  return result.output[0].code;
}

/** The files that only the encryption chunk needs: itself, scripts that nothing else imports, and the library's WebAssembly. */
function encryptionFiles(bundle: Rolldown.OutputBundle): readonly string[] {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const common = new Set(chunks.filter(({ isEntry }) => isEntry).map(({ fileName }) => fileName));
  for (const name of common) {
    const { imports = [], dynamicImports = [] } = chunks.find(({ fileName }) => fileName === name) ?? {};
    const later = dynamicImports.filter((one) => !one.startsWith('assets/encryption-chunk-'));
    for (const one of [...imports, ...later]) common.add(one);
  }
  const own = chunks.filter(({ fileName }) => !common.has(fileName));
  if (!own.some(({ moduleIds }) => moduleIds.some((id) => id.includes('/@matrix-org/'))))
    throw new Error('only web/src/encryption/encryption-chunk.ts may import the encryption library');
  const binaries = Object.keys(bundle).filter((name) => name.endsWith('.wasm'));
  return [...own.map(({ fileName }) => fileName), ...binaries].map((name) => `/${name}`);
}

/** Adds the service worker, and tells it what the page is made of. */
function pageFiles(): Plugin {
  return {
    name: 'page-files',
    enforce: 'post',
    async generateBundle(_, bundle) {
      // Few people need other scripts than Latin, all emoji or every grammar: these are fetched on first use.
      const assets = Object.keys(bundle).filter(
        (name) =>
          name.startsWith('assets/') &&
          (!name.endsWith('.woff2') || name.includes(textFont)) &&
          !name.startsWith('assets/syntax-') &&
          !name.includes('all-emoji'),
      );
      const scripts = ['/appearance.js', '/older-browsers.js'];
      const icons = ['/icon.svg', '/icon-unread.svg', '/icon.png', '/icon-unread.png'];
      const files = ['/', ...scripts, ...icons, ...assets.map((name) => `/${name}`)];
      const source = [
        `const pageFiles = ${JSON.stringify(files)};`,
        `const encryptionFiles = ${JSON.stringify(encryptionFiles(bundle))};`,
        await buildWorker(),
      ].join('\n');
      // Browsers look for a newer one under the same name.
      this.emitFile({ type: 'asset', fileName: 'service-worker.js', source });
    },
  };
}

/** Fetches the typeface together with the scripts, so that the first text is shown in it. */
function preloadFont(): Plugin {
  return {
    name: 'preload-font',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(_, { bundle = {} }) {
        const font = Object.keys(bundle).find((name) => name.includes(textFont));
        if (font === undefined) throw new Error('the build has no typeface');
        const attrs = { rel: 'preload', as: 'font', type: 'font/woff2', href: `/${font}`, crossorigin: true };
        return [{ tag: 'link', attrs, injectTo: 'head' }];
      },
    },
  };
}

/** Whoever gets the fonts gets their licences. */
function fontLicences(): Plugin {
  const fonts = ['@fontsource-variable/inter', '@fontsource-variable/jetbrains-mono', 'twemoji-colr-font'];
  return {
    name: 'font-licences',
    apply: 'build',
    generateBundle() {
      const source = licencesOf(fonts.map((name) => path(`../node_modules/${name}`)));
      this.emitFile({ type: 'asset', fileName: 'font-licences.txt', source });
    },
  };
}

/** The English texts with these prefixes load with the modules that name one of their keys. */
const laterTexts = ['confirm', 'incidents', 'integrations', 'invite', 'mailSetup'];

/** The other English texts are part of the first page. Grouped by the prefixes of their keys, they compress to 4 KiB less. */
function groupedTexts(): Plugin {
  const id = '\0english-texts';
  const sourceOf = (part: string) => {
    const file = readFileSync(path('../locales/page/en.json'), 'utf8');
    const groups: Record<string, Record<string, string>> = {};
    for (const [key, text] of Object.entries(JSON.parse(file) as Record<string, string>)) {
      if ((laterTexts.find((prefix) => key.startsWith(`${prefix}.`)) ?? '') !== part) continue;
      const end = key.lastIndexOf('.') + 1;
      (groups[key.slice(0, end)] ??= {})[key.slice(end)] = text;
    }
    return `Object.fromEntries(Object.entries(${JSON.stringify(groups)}).flatMap(
      ([prefix, group]) => Object.entries(group).map(([name, text]) => [prefix + name, text])))`;
  };
  return {
    name: 'grouped-texts',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\/locales\/page\/en\.json$|^english-texts-/ },
      handler: (source) => (source.endsWith('.json') ? id : `\0${source}`),
    },
    load: {
      filter: { id: /english-texts(-\w+)?$/ },
      handler(loaded) {
        if (loaded === id) return `export default ${sourceOf('')};`;
        return `import { englishTexts } from ${JSON.stringify(path('src/i18n/translate.ts'))};
          Object.assign(englishTexts, ${sourceOf(loaded.slice(id.length + 1))});`;
      },
    },
    transform: {
      filter: { id: /\/web\/src\/.*\.tsx?$/ },
      handler(code) {
        const named = laterTexts.filter((prefix) => new RegExp(`['"\`]${prefix}\\.`).test(code));
        const imports = named.map((prefix) => `\nimport 'english-texts-${prefix}';`);
        return named.length === 0 ? null : { code: code + imports.join(''), map: null };
      },
    },
  };
}

/** The modules of the page and of its workers, which are built before it. */
const bundledModules = new Set<string>();

function collectModules(): Plugin {
  return {
    name: 'collect-modules',
    renderChunk(_, { moduleIds }) {
      for (const id of moduleIds) if (!id.startsWith('\0')) bundledModules.add(id);
    },
  };
}

/** Minified scripts have lost the notices of their libraries. */
function libraryLicences(): Plugin {
  return {
    name: 'library-licences',
    enforce: 'post',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'licences.txt', source: licencesOf([...bundledModules]) });
    },
  };
}

export default defineConfig({
  root: path('.'),
  plugins: [
    react(),
    groupedTexts(),
    pageFiles(),
    preloadFont(),
    fontLicences(),
    collectModules(),
    libraryLicences(),
  ],
  css: {
    postcss: { plugins: [themeFallbacks(path('src/ui/styles/tokens.css'))] },
    lightningcss: { exclude: lightDark },
  },
  worker: {
    format: 'es',
    plugins: () => [collectModules()],
    rolldownOptions: { output: { entryFileNames: syntaxFiles, chunkFileNames: syntaxFiles } },
  },
  server: { proxy: { '^/holdfast\\.v1\\.': server, '/files/': server } },
  build: {
    outDir: '../dist-web',
    emptyOutDir: true,
    target,
    // Style sheets are small: what loads later needs none of its own, also when the page's node is dead.
    cssCodeSplit: false,
    // The page names what the first script imports, so that both load at once. Other parts are fetched early anyway, and
    // lists of what each of them needs would be in the first script.
    modulePreload: {
      polyfill: false,
      resolveDependencies: (_, needed, { hostType }) => (hostType === 'html' ? needed : []),
    },
    // A data: URL would only be needed where the policy allows it.
    assetsInlineLimit: 0,
    rolldownOptions: {
      output: {
        codeSplitting: { groups: scriptGroups },
        // The service worker tells by these names which files belong to its language.
        chunkFileNames: ({ facadeModuleId }) =>
          /\/locales\/\w+\/\w+\.json$/.test(facadeModuleId ?? '')
            ? 'assets/locale-[name]-[hash].js'
            : 'assets/[name]-[hash].js',
      },
    },
  },
});
