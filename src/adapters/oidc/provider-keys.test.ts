import { SignJWT, exportJWK, generateKeyPair, type JWK } from 'jose';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ProviderKeys } from './provider-keys.js';

/** A key without an id, and a text that it has signed. */
async function signer(alg = 'ES256'): Promise<{ readonly key: JWK; readonly text: string }> {
  const { publicKey, privateKey } = await generateKeyPair(alg);
  const token = new SignJWT({ sub: 'ann', aud: 'chat' }).setProtectedHeader({ alg }).setIssuedAt();
  return { key: await exportJWK(publicKey), text: await token.sign(privateKey) };
}

function published(keys: readonly JWK[]): ProviderKeys {
  return new ProviderKeys(new URL('https://id.example/keys'), () => Promise.resolve(Response.json({ keys })));
}

it('knows Ed25519 by both of its names', async () => {
  for (const { key, text } of [await signer('EdDSA'), await signer('Ed25519')])
    expect(await published([key]).verify(text, {}, true)).toMatchObject({ sub: 'ann' });
});

it('tries each key if the text does not say which one has signed it', async () => {
  const [old, next, foreign] = [await signer(), await signer(), await signer()];
  const keys = published([old.key, next.key]);
  for (const { text } of [old, next]) expect(await keys.verify(text, {}, true)).toMatchObject({ sub: 'ann' });
  await expect(keys.verify(foreign.text, {}, true)).rejects.toThrow('signature');
  await expect(keys.verify(next.text, { audience: 'other' }, true)).rejects.toThrow('"aud"');
});

it('loads a key that has replaced one with the same id: at once for a text from the provider itself', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const [old, next] = [await signer(), await signer()];
  const current = [old.key];
  const keys = published(current);
  await keys.verify(old.text, {}, true);
  current[0] = next.key;
  await expect(keys.verify(next.text, {}, false)).rejects.toThrow('signature');
  expect(await keys.verify(next.text, {}, true)).toMatchObject({ sub: 'ann' });
  current[0] = old.key;
  vi.advanceTimersByTime(11_000);
  expect(await keys.verify(old.text, {}, false)).toMatchObject({ sub: 'ann' });
});
