export { literal, withEscapes } from '../../model/markup/literal-text.js';
export { codeSpan, fenced, labelledLink, tableOf } from '../../model/markup/markup-writer.js';
export { styledLine } from '../../model/markup/styled-line.js';
