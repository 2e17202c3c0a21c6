export { nodesOfLine } from '../../model/markup/parse-markup.js';
