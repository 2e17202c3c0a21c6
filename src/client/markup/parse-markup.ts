export { parseMarkup } from '../../model/markup/parse-markup.js';
export { sourceOf, standsAlone } from './markup-node.js';
