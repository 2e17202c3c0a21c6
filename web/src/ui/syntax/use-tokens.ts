import { startTransition, useEffect, useState } from 'react';
import { trustedScriptUrl } from '../../browser/trusted-script-url.js';
import { Highlighter } from './highlighter.js';
import { languageOf } from './languages.js';
import type { Token } from './tokenizer.js';
import workerUrl from './worker.ts?worker&url';

let trustedUrl: string | undefined;
const highlighter = new Highlighter(() => {
  trustedUrl ??= trustedScriptUrl('syntax-worker', workerUrl);
  return new Worker(trustedUrl, { type: 'module' });
});
const none: readonly Token[] = [];

/** The tokens of some code, once they are known. `name`: of its language or its file. */
export function useTokens(code: string, name: string): readonly Token[] {
  const language = languageOf(name);
  const [found, setFound] = useState({ code, language, tokens: none });
  useEffect(() => {
    if (language === undefined || code === '') return;
    const stop = new AbortController();
    void highlighter.highlight(code, language, stop.signal).then((tokens) => {
      if (!stop.signal.aborted) startTransition(() => setFound({ code, language, tokens }));
    });
    return () => stop.abort();
  }, [code, language]);
  // Code that is being typed keeps its colours.
  return found.language === language && code.startsWith(found.code) ? found.tokens : none;
}
