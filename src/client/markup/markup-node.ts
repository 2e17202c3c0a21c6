export * from '../../model/markup/markup-node.js';
