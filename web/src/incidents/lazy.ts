import { lazy } from '../ui/lazy/lazy-component.js';

/** Resolves once the texts are there too. */
export async function incidentChunk(): Promise<typeof import('./incident-chunk.js')> {
  const chunk = await import('./incident-chunk.js');
  await chunk.loadTexts();
  return chunk;
}

export const IncidentBar = lazy(async () => (await incidentChunk()).IncidentBar);
export const IncidentsTab = lazy(async () => (await incidentChunk()).IncidentsTab);
export const MarkLabels = lazy(async () => (await incidentChunk()).MarkLabels);
