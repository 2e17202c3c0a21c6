import dns from 'node:dns';
import { expect, it, onTestFinished, vi } from 'vitest';
import { S3Client } from './s3-client.js';

it('gives up a connection that does not come about', async () => {
  const lookup = vi.spyOn(dns, 'lookup').mockReturnValue(undefined);
  onTestFinished(() => lookup.mockRestore());
  const where = { endpoint: 'http://localhost:9', bucket: 'chat', prefix: '', pathStyle: true };
  const client = new S3Client({ ...where, region: 'a', accessKey: 'b', secretKey: 'c' }, { timeout: 20 });
  await expect(client.call({ method: 'GET' })).rejects.toThrow('has not responded for');
});
