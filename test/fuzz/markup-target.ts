import assert from 'node:assert/strict';
import { locatedNodes, sourceOf } from '../../src/model/markup/markup-node.js';
import { mentionedIn } from '../../src/model/markup/mentions.js';
import { parseMarkup } from '../../src/model/markup/parse-markup.js';
import { mutate } from './mutator.js';
import type { Target } from './target.js';

const ann = { accountId: 'A', username: 'ann', everyone: false };
const corpus = [
  '## Release\n***both*** ~a~ ``a ` b`` \\* &amp; &#x41; @ann\n\n---',
  '1. Run:\n   ```py\n   @ann\n   ```\n\n   - [x] done\n     > @ann\n•\tone\no\ttwo',
  '[a.example](https://b.example/(c) "d") ![e][f] <https://g.example>\n\n[f]: mailto:h@i.example',
  '| a | `b\\|` |\n|:-|-:|\n| @ann | |\nc\td\ne\tf',
  '--- a\n+++ b\n@@ -1,2 +1 @@\n- @ann\n\n+ b\nsee ```c\nd``` e',
].map((text) => Buffer.from(text));

export const markupTarget: Target = {
  name: 'markup',
  run(random) {
    const text = mutate(random, corpus).toString();
    const nodes = parseMarkup(text, [ann]);
    assert.equal(sourceOf(nodes), text);
    const all = locatedNodes(nodes).map(({ node }) => node);
    assert.equal(
      mentionedIn(text).includes('ann'),
      all.some(({ kind }) => kind === 'mention'),
    );
    for (const node of all) if ('href' in node) assert.match(node.href, /^(?:https?|mailto):/);
  },
};
