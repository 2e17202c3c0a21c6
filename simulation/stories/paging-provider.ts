import { PagingProvider, PagingProviderService } from '../../src/api/holdfast/v1/paging_provider_pb.js';
import type { SimulatedNode } from '../cluster/simulated-node.js';
import type { Scenario } from '../stage/stage.js';
import { logged } from './account-checks.js';

const { removePagingProvider, setPagingProvider } = PagingProviderService.method;
const provider = PagingProvider.NTFY;
const [first, second] = ['https://first.example', 'https://second.example'];

export const pagingProviderStory: Scenario = {
  name: 'stored-paging-provider',
  async play(stage) {
    /** Each node's providers, as URL and secret. */
    const inUse = new Map<SimulatedNode, string[][]>();
    await stage.start((node) => {
      inUse.set(node, []);
      const paging = stage.providers.paging((stored) => {
        const logins = stored.map(({ url, secret }) => [url, secret]);
        inUse.set(node, logins);
        for (const { url, secret } of stored)
          stage.expect('a secret is used only with its URL', secret, url === first ? 'token' : '');
      });
      return { paging };
    });
    const { operator, cluster } = stage;
    const expectInUse = async (...logins: string[][]): Promise<void> =>
      stage.eventually(
        'every node follows the change',
        () => cluster.nodes.map((node) => inUse.get(node)),
        cluster.nodes.map(() => logins),
      );
    await stage.withFaults(async () =>
      operator.call(setPagingProvider, { provider, settings: { url: first }, secret: 'token' }),
    );
    await expectInUse([first, 'token']);
    await stage.withFaults(async () =>
      operator.call(setPagingProvider, { provider, settings: { url: second } }),
    );
    await expectInUse([second, '']);
    await stage.withFaults(async () => operator.call(removePagingProvider, { provider }));
    await expectInUse();
    stage.expect(
      'each change is logged once',
      [await logged(stage, 'paging-provider.change'), await logged(stage, 'paging-provider.remove')],
      [2, 1],
    );
  },
};
