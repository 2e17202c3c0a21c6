import type { HighlightRequest, HighlightResponse } from './highlighter.js';
import { loadGrammar, tokenize } from './tokenizer.js';

const respond = (response: HighlightResponse) => postMessage(response);

addEventListener('message', ({ data: { code, language } }: MessageEvent<HighlightRequest>) => {
  loadGrammar(language)
    .then(() => {
      respond({ kind: 'started' });
      respond({ kind: 'done', tokens: tokenize(code, language) });
    })
    .catch(() => respond({ kind: 'failed' }));
});
