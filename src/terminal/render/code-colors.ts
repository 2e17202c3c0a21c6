import { createContext, runInContext } from 'node:vm';
import type { lowlight } from './grammars.js';
import type { Look, Span } from './row.js';

type Highlighter = typeof lowlight;
type Tree = ReturnType<Highlighter['highlight']>;

/** Milliseconds for one block. Some grammars take far longer over text that is made for it. */
const timeout = 1_000;

const looks: ReadonlyMap<string, Look> = new Map(
  (
    [
      [{ tone: 'keyword' }, 'keyword doctag name selector-tag section'],
      [{ tone: 'string' }, 'string regexp'],
      [{ tone: 'value' }, 'number literal built_in type attr attribute variable symbol'],
      [{ bold: true }, 'title'],
      [{ dim: true }, 'comment meta'],
      [{ tone: 'good' }, 'addition'],
      [{ tone: 'bad' }, 'deletion'],
    ] as const
  ).flatMap(([look, scopes]) => scopes.split(' ').map((scope): [string, Look] => [`hljs-${scope}`, look])),
);

/** Colours code and diffs. The first block with a language loads the grammars; code is plain until then. */
export class CodeColors {
  private highlighter: Highlighter | undefined;
  private loading: Promise<void> | undefined;
  private context: object | undefined;
  private readonly listeners = new Set<() => void>();
  /** Languages that have timed out. */
  private readonly failed = new Set<string>();

  get isLoaded(): boolean {
    return this.highlighter !== undefined;
  }

  /** The listener is called once the grammars are loaded. */
  subscribe(listener: () => void): () => void {
    const own = () => listener();
    this.listeners.add(own);
    return () => void this.listeners.delete(own);
  }

  spans(code: string, language: string, look: Look): readonly Span[] {
    const tree = language === '' ? undefined : this.highlight(code, language.toLowerCase());
    return tree ? treeSpans(tree.children, look) : [{ text: code, ...look }];
  }

  private highlight(code: string, language: string): Tree | undefined {
    this.loading ??= this.load();
    const { highlighter } = this;
    if (!highlighter?.registered(language) || this.failed.has(language)) return undefined;
    try {
      // Only a script's timeout can interrupt a regular expression.
      this.context ??= createContext();
      const context = Object.assign(this.context, { run: () => highlighter.highlight(language, code) });
      return runInContext('run()', context, { timeout }) as Tree;
    } catch {
      this.failed.add(language);
      return undefined;
    }
  }

  private async load(): Promise<void> {
    // An upgrade may have removed the file. Code is readable without colours.
    this.highlighter = (await import('./grammars.js').catch(() => undefined))?.lowlight;
    for (const listener of this.listeners) listener();
  }
}

export const codeColors = new CodeColors();

function treeSpans(nodes: Tree['children'], look: Look): readonly Span[] {
  return nodes.flatMap((node): readonly Span[] => {
    if (node.type === 'text') return [{ text: node.value, ...look }];
    if (node.type !== 'element') return [];
    const [scope] = [node.properties.className].flat();
    return treeSpans(node.children, { ...look, ...looks.get(String(scope)) });
  });
}
