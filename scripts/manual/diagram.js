// @ts-check
/**
 * Shows a Mermaid flowchart or sequence diagram as a table of its arrows. Mermaid itself is several megabytes, and needs
 * inline styles. A line of another form is shown as it is written.
 * @param {string} source
 * @param {(text: string) => string} escapeHtml
 */
export function diagramHtml(source, escapeHtml) {
  const [kind = '', ...lines] = source.split('\n').map((line) => line.trim());
  /** @type {Map<string, string>} */
  const names = new Map();
  for (const [, id = '', name = ''] of source.matchAll(/(?:participant|actor) (\w+) as (.+)/g))
    names.set(id, name);
  for (const [, id = '', name = ''] of source.matchAll(/(\w+)\["([^"]+)"\]/g)) names.set(id, name);
  const nameOf = (id = '') => escapeHtml(names.get(id) ?? id);
  /** @type {Partial<Record<string, string>>} */
  const blocks = {
    par: 'In parallel:',
    and: 'And:',
    alt: 'If',
    else: 'Otherwise, if',
    opt: 'If',
    loop: 'Repeat:',
  };

  /** @param {string} line */
  const cellsOf = (line) => {
    const note = /^Note (?:over|left of|right of) ([\w, ]+): (.*)$/.exec(line);
    if (note) {
      const [, ids = '', text = ''] = note;
      return `<td colspan="3">${ids.split(/, */).map(nameOf).join(', ')}</td><td><em>${escapeHtml(text)}</em></td>`;
    }
    const arrow = /^(\w+) *(<?)[-.=]+(?: "([^"]+)" [-.=]+)?>+ *(\w+)(?:: (.*))?$/.exec(
      line.replaceAll(/\["[^"]+"\]/g, ''),
    );
    if (arrow) {
      const [, from, back, label, to, message] = arrow;
      const cells = [nameOf(from), back ? '↔' : '→', nameOf(to), escapeHtml(label ?? message ?? '')];
      return cells.map((cell) => `<td>${cell}</td>`).join('');
    }
    return `<th colspan="4">${escapeHtml(line.replace(/^\w+(?= )/, (word) => blocks[word] ?? word))}</th>`;
  };

  const rows = lines
    .filter((line) => !/^(participant |actor |\w+\["[^"]+"\]$|$)/.test(line))
    .map((line) => (line === 'end' ? '<tr><th colspan="4"></th></tr>' : `<tr>${cellsOf(line)}</tr>`));
  const caption = kind === 'sequenceDiagram' ? 'Sequence, from top to bottom' : 'Connections';
  return `<div class="table" tabindex="0"><table><caption>${caption}</caption>${rows.join('')}</table></div>`;
}
