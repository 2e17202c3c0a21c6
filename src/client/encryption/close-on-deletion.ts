type Listened = { addEventListener(type: string, listener: () => void): void };

/** The part of IndexedDB that is needed here. Node.js has no types for it. */
type Factory = { open(name: string, version?: number): Listened & { result: Listened & { close(): void } } };

/**
 * Makes connections to the databases with this prefix close when their database is to be deleted. The encryption library
 * closes its connection only when the garbage collector has freed all of its objects. Until then, the connection would block
 * the deletion, and a stolen device would keep its secrets.
 */
export function closeOnDeletion(factory: Factory, prefix = ''): void {
  const open = factory.open.bind(factory);
  factory.open = (name, version) => {
    const request = open(name, version);
    if (name.startsWith(prefix))
      request.addEventListener('success', () => {
        request.result.addEventListener('versionchange', () => request.result.close());
      });
    return request;
  };
}
