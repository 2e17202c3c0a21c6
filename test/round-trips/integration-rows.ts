import { defined, type Fixture } from './fixture.js';
import { reads, writes, type Row } from './row.js';

const named = (f: Fixture) => ({ ...f.group, name: 'tool' });

async function integration(f: Fixture) {
  return { ...f.group, id: defined((await f.ann.createIntegration(named(f))).integration).id };
}

export const integrationRows: readonly Row[] = [
  // It also creates a bot and a token.
  writes('createIntegration', [13, 13], named),
  reads('listIntegrations', async (f) => integration(f).then(() => ({}))),
  writes('updateIntegration', [3, 3], async (f) => ({ ...(await integration(f)), rules: {} })),
  writes('replaceIntegrationUrl', [6, 6], integration),
  writes('deleteIntegration', [6, 6], integration),
  reads('previewAlertRules', integration),
  reads('getJsonExample', integration),
  // It takes the whole path of an alert.
  writes('testIntegration', [6, 6], integration),
];
