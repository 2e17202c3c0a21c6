// What shows incidents. It loads after the first page, and the dialogs load apart from it.
export { IncidentBar } from './incident-bar.js';
export { IncidentsTab } from './incidents-tab.js';
export { loadTexts } from './load-texts.js';
export { MarkLabels } from './mark-labels.js';
