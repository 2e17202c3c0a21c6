export * from '../../model/markup/list-marker.js';
