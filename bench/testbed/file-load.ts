// Uploads and downloads files over the web port, with little work in the client.
import { request, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';

/** What is sent, again and again. Random, so that nothing can compress it. */
const chunkBytes = 262_144;
let created = 0;

export type Person = { readonly server: string; readonly authorization: string };

/** Calls a method with JSON. */
async function call(person: Person, method: string, body: object): Promise<Record<string, never>> {
  const response = await fetch(`${person.server}/holdfast.v1.${method}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: person.authorization },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${method}: ${await response.text()}`);
  return (await response.json()) as Record<string, never>;
}

/** Uploads a file, and returns its id once it is acknowledged. */
export async function uploadFile(person: Person, size: number, chunk: Buffer): Promise<string> {
  created += 1;
  const name = `bench-${process.pid}-${created}`;
  const { file } = await call(person, 'FileService/CreateFile', {
    name,
    size: String(size),
    clientFileId: name,
  });
  const { id } = file as unknown as { readonly id: string };
  await exchange(person, 'PUT', `/files/${id}?offset=0`, { size, chunk });
  return id;
}

/** Reads one of the person's own files, and returns the number of its bytes. */
export async function downloadFile(person: Person, id: string): Promise<number> {
  return exchange(person, 'GET', `/files/${id}`);
}

/** Creates random bytes for uploads. */
export function chunkOf(random: (count: number) => Buffer): Buffer {
  return random(chunkBytes);
}

/** Resolves to the number of bytes in the answer. */
export async function exchange(
  { server, authorization }: Person,
  method: 'GET' | 'PUT',
  path: string,
  body?: { readonly size: number; readonly chunk: Buffer },
): Promise<number> {
  const headers: OutgoingHttpHeaders = { authorization, ...(body && { 'content-length': body.size }) };
  return new Promise((resolve, reject) => {
    const calling = request(`${server}${path}`, { method, headers }, (response: IncomingMessage) => {
      let bytes = 0;
      let refusal = '';
      response.on('data', (data: Buffer) => {
        bytes += data.length;
        if (response.statusCode !== 200) refusal += data.toString();
      });
      response.on('error', reject);
      response.on('end', () => {
        if (response.statusCode === 200) resolve(bytes);
        else reject(new Error(`${method} ${path}: ${response.statusCode} ${refusal}`));
      });
    });
    calling.on('error', reject);
    let left = body?.size ?? 0;
    const write = () => {
      while (left > 0) {
        const part = body?.chunk.subarray(0, left) ?? Buffer.alloc(0);
        left -= part.length;
        if (!calling.write(part)) {
          calling.once('drain', write);
          return;
        }
      }
      calling.end();
    };
    write();
  });
}
