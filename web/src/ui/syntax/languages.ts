/** The grammars of highlight.js that the page has, with their other names and file endings. */
const aliases = {
  bash: ['sh', 'zsh', 'ksh', 'shell'],
  c: ['h'],
  cpp: ['c++', 'cc', 'cxx', 'hpp'],
  csharp: ['cs', 'c#'],
  css: [],
  dart: [],
  diff: ['patch'],
  dockerfile: ['docker', 'containerfile'],
  elixir: ['ex', 'exs'],
  go: ['golang'],
  graphql: ['gql'],
  groovy: ['gradle', 'jenkinsfile'],
  haskell: ['hs'],
  http: [],
  ini: ['toml', 'cfg', 'env', 'properties'],
  java: [],
  javascript: ['js', 'jsx', 'mjs', 'cjs'],
  json: ['jsonc', 'json5', 'jsonl'],
  kotlin: ['kt', 'kts'],
  lua: [],
  makefile: ['make', 'mk'],
  markdown: ['md'],
  nginx: [],
  objectivec: ['objc'],
  perl: ['pl', 'pm'],
  php: [],
  powershell: ['ps1', 'pwsh'],
  protobuf: ['proto'],
  python: ['py', 'python3'],
  r: [],
  ruby: ['rb'],
  rust: ['rs'],
  scala: [],
  scss: [],
  sql: ['mysql', 'postgresql', 'sqlite'],
  swift: [],
  typescript: ['ts', 'tsx', 'mts', 'cts'],
  xml: ['html', 'htm', 'svg', 'vue'],
  yaml: ['yml'],
};

export type Language = keyof typeof aliases;

const byName = new Map(
  (Object.keys(aliases) as Language[]).flatMap((language) =>
    [language, ...aliases[language]].map((name) => [name, language] as const),
  ),
);

/** `name`: the word behind a fence, such as `py`, or the name of a file. */
export function languageOf(name: string): Language | undefined {
  return byName.get(name.slice(name.lastIndexOf('.') + 1).toLowerCase());
}
