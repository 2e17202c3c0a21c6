import { createLowlight } from 'lowlight';
import { grammars } from './grammars.js';
import type { Language } from './languages.js';

/** A range of code with a scope of highlight.js, such as `keyword`. Tokens are in order and do not overlap. */
export type Token = { readonly from: number; readonly to: number; readonly scope: string };

/** Each token becomes an element. The code behind the last one stays plain. */
export const maxTokens = 10_000;

const lowlight = createLowlight();
type Nodes = ReturnType<typeof lowlight.highlight>['children'];

export async function loadGrammar(language: Language): Promise<void> {
  // JSX is read with the grammar of XML.
  if (language === 'javascript' || language === 'typescript') await loadGrammar('xml');
  if (!lowlight.listLanguages().includes(language))
    lowlight.register(language, (await grammars[language]()).default);
}

export function tokenize(code: string, language: Language): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  const walk = (nodes: Nodes, scope: string) => {
    for (const node of nodes) {
      if (node.type === 'element') {
        const { className } = node.properties;
        walk(node.children, Array.isArray(className) ? String(className[0]).replace('hljs-', '') : scope);
      } else if (node.type === 'text') {
        if (scope !== '') tokens.push({ from: at, to: at + node.value.length, scope });
        at += node.value.length;
      }
    }
  };
  walk(lowlight.highlight(language, code).children, '');
  return tokens.slice(0, maxTokens);
}
