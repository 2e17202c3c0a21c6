export * from '../../model/markup/word-nodes.js';
