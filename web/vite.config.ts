import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fromBinary } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import react from '@vitejs/plugin-react';
import { build, defineConfig } from 'vite';
import type { Plugin } from 'vite';
import { licencesOf } from '../scripts/licences.js';
import { lazyTexts } from './lazy-texts.js';
import { outlineOf } from './src/proto-descriptors/outline-of.js';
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
      const source = `const pageFiles = ${JSON.stringify(files)};\n${await buildWorker()}`;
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
      const texts = fonts.map((name) => {
        const licence = readFileSync(path(`../node_modules/${name}/LICENSE`), 'utf8');
        return `${name}\n\n${licence.trim()}\n`;
      });
      this.emitFile({
        type: 'asset',
        fileName: 'font-licences.txt',
        source: texts.join(`\n${'-'.repeat(80)}\n\n`),
      });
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

/** Has the descriptors of the API in a shorter form: see `src/proto-descriptors/outline.ts`. */
function outlinedDescriptors(): Plugin {
  const outlined = (call: string, base64: string) => {
    const file = fromBinary(FileDescriptorProtoSchema, Buffer.from(base64, 'base64'));
    // The library's other files are left out of the page as unused, and not all of them are proto3.
    return file.syntax === 'proto3' ? `fileOf(${JSON.stringify(outlineOf(file))}` : call;
  };
  return {
    name: 'outlined-descriptors',
    apply: 'build',
    transform(code, id) {
      if (!/_pb\.[jt]s$/.test(id)) return undefined;
      const reader = `import { fileOf } from ${JSON.stringify(path('src/proto-descriptors/file-of.ts'))};`;
      return { code: `${code.replace(/fileDesc\("([^"]+)"/g, outlined)}\n${reader}`, map: null };
    },
  };
}

/** Has the API's enumerations without the way back from their values to their names, which nothing here asks for. */
function plainEnums(): Plugin {
  return {
    name: 'plain-enums',
    enforce: 'pre',
    transform(code, id) {
      if (!id.endsWith('_pb.ts')) return undefined;
      const plain = (_: string, name: string, body: string) => {
        const values = [...body.matchAll(/^ *(\w+) = (\d+),$/gm)].map(([, key, value]) => `${key}: ${value}`);
        return `export const ${name} = { ${values.join(', ')} };`;
      };
      return { code: code.replace(/^export enum (\w+) \{(.*?)^\}/gms, plain), map: null };
    },
  };
}

/** Has the enumerations of `descriptor.proto` as plain objects too, so that those that nothing uses are left out. */
function plainLibraryEnums(): Plugin {
  return {
    name: 'plain-library-enums',
    apply: 'build',
    transform(code, id) {
      if (!id.endsWith('/google/protobuf/descriptor_pb.js')) return undefined;
      const plain = (_: string, name: string, body: string) => {
        const values = [...body.matchAll(/\["(\w+)"\] = (\d+)\]/g)].map(
          ([, key, value]) => `${key}: ${value}`,
        );
        return `export const ${name} = { ${values.join(', ')} };`;
      };
      return { code: code.replace(/^export var (\w+);\n\(function(.*?)^\}\)\(.*?;$/gms, plain), map: null };
    },
  };
}

/** Names a class with the number of its style sheet. A hash and a line number, the default, do not compress. */
function shortClassNames(): Plugin {
  const sheets = readdirSync(path('src'), { recursive: true, withFileTypes: true })
    .filter(({ name }) => name.endsWith('.module.css'))
    .map(({ parentPath, name }) => join(parentPath, name))
    .sort();
  const generateScopedName = (name: string, file: string) => {
    const at = sheets.indexOf(resolve(file));
    if (at < 0) throw new Error(`${file} is not one of the page's style sheets`);
    return `${name}_${at.toString(36)}`;
  };
  return {
    name: 'short-class-names',
    apply: 'build',
    config: () => ({ css: { modules: { generateScopedName } } }),
  };
}

/**
 * What the libraries have but the page never runs: messages as JSON, since the page and the nodes speak the binary form;
 * checks of fields that are set through reflection; default values in the text format; calls by GET.
 */
const unusedNames = {
  'protobuf/dist/esm/from-json.js':
    'fromJson fromJsonString mergeFromJson mergeFromJsonString enumFromJson isEnumJson',
  'protobuf/dist/esm/to-json.js': 'toJson toJsonString enumToJson',
  'protobuf/dist/esm/reflect/reflect-check.js': 'checkField checkListItem checkMapEntry formatVal',
  'protobuf/dist/esm/wire/text-format.js': 'parseTextFormatEnumValue parseTextFormatScalarValue',
  'connect/dist/esm/protocol-connect/get-request.js': 'transformConnectPostToGetRequest',
};

function withoutUnused(): Plugin {
  return {
    name: 'without-unused',
    apply: 'build',
    load(id) {
      const [, unused] = Object.entries(unusedNames).find(([path]) => id.endsWith(`/${path}`)) ?? [];
      if (unused === undefined) return undefined;
      const names = unused.split(' ').map((name) => `unused as ${name}`);
      return `const unused = () => { throw new Error('unused'); };\nexport { ${names.join(', ')} };`;
    },
  };
}

/** Parts that load later need no list of other files: there is one style sheet, and nothing is preloaded for them. */
function plainImports(): Plugin {
  return {
    name: 'plain-imports',
    apply: 'build',
    enforce: 'pre',
    load: (id) =>
      id.endsWith('vite/preload-helper.js') ? 'export const __vitePreload = (load) => load();' : undefined,
  };
}

export default defineConfig({
  root: path('.'),
  plugins: [
    lazyTexts(),
    react(),
    pageFiles(),
    preloadFont(),
    fontLicences(),
    collectModules(),
    libraryLicences(),
    outlinedDescriptors(),
    plainEnums(),
    plainLibraryEnums(),
    shortClassNames(),
    withoutUnused(),
    plainImports(),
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
    manifest: true,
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
        // The service worker tells by these names which files belong to its language.
        chunkFileNames: ({ facadeModuleId }) =>
          /\/locales\/\w+\/\w+\.json$/.test(facadeModuleId ?? '')
            ? 'assets/locale-[name]-[hash].js'
            : 'assets/[name]-[hash].js',
      },
    },
  },
});
