// `npm run lint`: the linter with the rules below, and the order of folders in scripts/layers.
// Arguments are files or folders; without any, everything. The configuration is written to .oxlintrc.json, where editors
// look for it.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { featureErrors } from './feature-rules.js';
import { arrowErrors, importRules, layoutErrors, readTree } from './import-rules.js';
import { spreadErrors } from './literal-spreads.js';
import { olderScripts, uncheckedScripts } from './older-scripts.js';
import { gateErrors } from './schema-gates.js';
import { root } from './setup.js';

// The strict and the stylistic sets of typescript-eslint, which the linter does not know by these names.
const typescriptRules = `
  await-thenable no-array-delete no-base-to-string no-deprecated
  no-duplicate-enum-values no-duplicate-type-constituents no-dynamic-delete no-empty-object-type
  no-explicit-any no-extra-non-null-assertion no-extraneous-class no-floating-promises
  no-for-in-array no-generated-empty-object-type no-implied-eval no-invalid-void-type
  no-meaningless-void-operator no-misused-new no-misused-promises
  no-mixed-enums no-namespace no-non-null-asserted-nullish-coalescing no-non-null-asserted-optional-chain
  no-non-null-assertion no-redundant-type-constituents no-require-imports no-this-alias
  no-unnecessary-boolean-literal-compare no-unnecessary-condition no-unnecessary-template-expression no-unnecessary-type-arguments
  no-unnecessary-type-assertion no-unnecessary-type-constraint no-unnecessary-type-conversion no-unnecessary-type-parameters
  no-unsafe-argument no-unsafe-assignment no-unsafe-call no-unsafe-declaration-merging
  no-unsafe-enum-comparison no-unsafe-function-type no-unsafe-member-access no-unsafe-return
  no-unsafe-unary-minus no-useless-default-assignment no-wrapper-object-types only-throw-error
  prefer-as-const prefer-literal-enum-member prefer-namespace-keyword prefer-promise-reject-errors
  prefer-reduce-type-parameter prefer-return-this-type related-getter-setter-pairs require-await
  triple-slash-reference unbound-method unified-signatures use-unknown-in-catch-callback-variable
  adjacent-overload-signatures array-type ban-tslint-comment class-literal-property-style
  consistent-generic-constructors consistent-indexed-object-style consistent-type-assertions dot-notation
  no-confusing-non-null-assertion no-inferrable-types non-nullable-type-assertion-style prefer-find
  prefer-for-of prefer-function-type prefer-includes prefer-nullish-coalescing
  prefer-optional-chain prefer-regexp-exec prefer-string-starts-ends-with
`;
const javascriptRules = `
  no-var prefer-const prefer-rest-params prefer-spread no-array-constructor no-unused-expressions
  no-unused-vars no-useless-constructor no-empty-function no-duplicate-imports
`;
const words = (text) => text.trim().split(/\s+/);
const everyFile = {
  files: ['**/*.{ts,tsx}'],
  plugins: ['typescript', 'import'],
  rules: {
    ...Object.fromEntries(words(javascriptRules).map((name) => [name, 'error'])),
    ...Object.fromEntries(words(typescriptRules).map((name) => [`typescript/${name}`, 'error'])),
    // Also through types: whoever reads one file of a circle has to read them all.
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'typescript/ban-ts-comment': ['error', { minimumDescriptionLength: 10 }],
    'typescript/no-import-type-side-effects': 'error',
    'typescript/no-misused-spread': ['error', { allow: ['RowRange'] }],
    'typescript/restrict-plus-operands': [
      'error',
      {
        allowAny: false,
        allowBoolean: false,
        allowNullish: false,
        allowNumberAndString: false,
        allowRegExp: false,
      },
    ],
    'typescript/restrict-template-expressions': ['error', { allowNumber: true }],
    'typescript/return-await': ['error', 'error-handling-correctness-only'],
  },
};

/** Files that may not import what matches one of the patterns, each with the reason. */
function restrict({ files, patterns }) {
  return { files, rules: { 'no-restricted-imports': ['error', { patterns }] } };
}

const tree = readTree(root);
const config = {
  // The linter ignores `import/no-cycle` unless its plugin is on for all files.
  plugins: ['import'],
  categories: { correctness: 'off' },
  ignorePatterns: [
    'dist/',
    'dist-help/',
    'dist-web/',
    'build/',
    'node_modules/',
    'src/api/',
    'src/cluster/etcd-client/api/',
    '.setup/',
  ],
  overrides: [
    everyFile,
    { ...everyFile, files: ['scripts/**/*.js'], excludeFiles: olderScripts },
    ...importRules(tree).map(restrict),
    // The client library runs in browsers too: what only one platform has is passed in.
    {
      files: ['src/client/**/*.ts'],
      excludeFiles: ['**/*.test.ts'],
      rules: {
        'no-restricted-globals': [
          'error',
          'process',
          'Buffer',
          'window',
          'document',
          'localStorage',
          'global',
        ],
      },
    },
    // What judges the server knows only what its clients have written down.
    ...['*.ts', '*/**/*.ts'].map((files, depth) =>
      restrict({
        files: [`robustness/checker/${files}`],
        patterns: [
          {
            regex: `^(\\.\\./){${depth + 1},}([a-gi-z]|ha)`,
            message: 'robustness/checker may import from robustness/history only',
          },
        ],
      }),
    ),
  ],
};

writeFileSync(join(root, '.oxlintrc.json'), JSON.stringify(config, undefined, 2));
const programs = join(root, 'node_modules', '.bin');
const { status } = spawnSync(join(programs, 'oxlint'), ['--type-aware', ...process.argv.slice(2)], {
  cwd: root,
  stdio: 'inherit',
  // Where it finds the program that knows types.
  env: { ...process.env, PATH: `${programs}${delimiter}${process.env.PATH}` },
});
const errors = [
  ...arrowErrors(),
  ...layoutErrors(tree),
  ...featureErrors(root, tree),
  ...gateErrors(root, tree),
  ...spreadErrors(root),
  ...uncheckedScripts(root),
];
for (const error of errors) process.stderr.write(`${error}\n`);
process.exit(errors.length > 0 ? 1 : (status ?? 1));
