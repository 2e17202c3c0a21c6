// In Node.js 20, `{ ...a, b }` gives each object a hidden class of its own. That takes 2 µs instead of 0.1, and slows down
// all code that reads the object. A literal that does not begin with the spread is not affected.

/** A plugin for rolldown that begins such literals with the prototype that they have anyway. Lines stay where they are. */
export function fastSpreads() {
  return {
    name: 'fast-spreads',
    transform: {
      filter: { id: { include: /\.js$/, exclude: /node_modules/ }, code: /\{\s*\.\.\./ },
      handler(code) {
        const starts = [];
        collect(this.parse(code), starts);
        const cuts = [0, ...starts.sort((a, b) => a - b)];
        const parts = cuts.map((cut, i) => code.slice(cut, cuts[i + 1]));
        return { code: parts.join('__proto__: Object.prototype, '), map: null };
      },
    },
  };
}

function collect(node, starts) {
  if (node.type === 'ObjectExpression') {
    const [first, second] = node.properties;
    if (first?.type === 'SpreadElement' && second) starts.push(first.start);
  }
  for (const child of Object.values(node)) if (child && typeof child === 'object') collect(child, starts);
}
