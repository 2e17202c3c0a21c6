import type { MethodDefinition, Server, ServerDuplexStream, UntypedHandleCall } from '@grpc/grpc-js';

type Method = MethodDefinition<unknown, unknown>;
type Loaded = { readonly definition: Method; readonly handle: UntypedHandleCall };
/** The object to which a library adds its services. */
export type ServiceTarget = Pick<Server, 'addService'>;

/** What each method streams: nothing, only its answers, or both requests and answers. */
export type MethodStreams = Readonly<Record<string, 'none' | 'answers' | 'both'>>;

/**
 * Adds services without loading their library until the first call of one of them. Most nodes never get such
 * a call, and loading takes a third of a node's start time. `methods`: by path. `load`: loads the library and
 * adds its services to the given target.
 */
export function addLazyServices(
  server: Server,
  methods: MethodStreams,
  load: (target: ServiceTarget) => void,
): void {
  let loaded: Map<string, Loaded> | undefined;
  const of = (path: string): Loaded => {
    loaded ??= collect(load);
    const method = loaded.get(path);
    if (!method) throw new Error(`the library has no method ${path}`);
    return method;
  };
  const definitions: Record<string, Method> = {};
  const handlers: Record<string, UntypedHandleCall> = {};
  for (const [path, streams] of Object.entries(methods)) {
    definitions[path] = {
      path,
      requestStream: streams === 'both',
      responseStream: streams !== 'none',
      requestSerialize: (value) => of(path).definition.requestSerialize(value),
      requestDeserialize: (bytes) => of(path).definition.requestDeserialize(bytes),
      responseSerialize: (value) => of(path).definition.responseSerialize(value),
      responseDeserialize: (bytes) => of(path).definition.responseDeserialize(bytes),
    };
    // grpc-js passes different arguments for each kind of method.
    handlers[path] = ((...call: [ServerDuplexStream<unknown, unknown>]) =>
      (of(path).handle as (...call: [ServerDuplexStream<unknown, unknown>]) => void)(
        ...call,
      )) as UntypedHandleCall;
  }
  server.addService(definitions, handlers);
}

function collect(load: (target: ServiceTarget) => void): Map<string, Loaded> {
  const methods = new Map<string, Loaded>();
  load({
    addService: (service, handlers) => {
      for (const [name, definition] of Object.entries(service)) {
        const handle = handlers[name] ?? handlers[definition.originalName ?? ''];
        if (handle) methods.set(definition.path, { definition, handle });
      }
    },
  });
  return methods;
}
