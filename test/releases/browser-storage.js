// Runs in a page. Turns the origin's localStorage and IndexedDB into JSON and back. Playwright's `storageState` would lose
// CryptoKeys and Blobs, and a browser's profile is large and bound to a port.
globalThis.browserStorage = (() => {
  const done = (request) =>
    new Promise((resolve, reject) => {
      request.addEventListener('success', () => resolve(request.result));
      request.addEventListener('error', () => reject(request.error));
    });
  const toBase64 = (bytes) =>
    btoa(Array.from(new Uint8Array(bytes), (b) => String.fromCodePoint(b)).join(''));
  const toBytes = (text) => Uint8Array.from(atob(text), (one) => one.codePointAt(0));
  const mapValues = async (object, change) =>
    Object.fromEntries(
      await Promise.all(Object.entries(object).map(async ([name, value]) => [name, await change(value)])),
    );

  /** Values that JSON lacks become objects with the key `$`. */
  async function encode(value) {
    if (value === undefined) return { $: 'undefined' };
    if (value === null || typeof value !== 'object') return value;
    if (Array.isArray(value)) return Promise.all(value.map(encode));
    const $ = value.constructor.name;
    if ($ === 'Object') return mapValues(value, encode);
    if ($ === 'ArrayBuffer' || $ === 'Uint8Array') return { $, bytes: toBase64(value) };
    if ($ === 'Blob' || $ === 'File')
      return { $, bytes: toBase64(await value.arrayBuffer()), name: value.name, type: value.type };
    if ($ !== 'CryptoKey') throw new Error(`can't record a ${$}`);
    const { algorithm, usages } = value;
    return { $, bytes: toBase64(await crypto.subtle.exportKey('raw', value)), algorithm, usages };
  }

  async function decode(value) {
    if (value === null || typeof value !== 'object') return value;
    if (Array.isArray(value)) return Promise.all(value.map(decode));
    const { $, name, type, algorithm, usages } = value;
    if (!$) return mapValues(value, decode);
    if ($ === 'undefined') return undefined;
    const bytes = toBytes(value.bytes);
    if ($ === 'CryptoKey') return crypto.subtle.importKey('raw', bytes, algorithm, false, usages);
    if ($ === 'File') return new File([bytes], name, { type });
    if ($ === 'Blob') return new Blob([bytes], { type });
    return $ === 'ArrayBuffer' ? bytes.buffer : bytes;
  }

  async function dumpStore(store) {
    const { name, keyPath, autoIncrement } = store;
    const indexes = [...store.indexNames]
      .map((one) => store.index(one))
      .map((one) => [one.name, one.keyPath, { unique: one.unique, multiEntry: one.multiEntry }]);
    const [keys, values] = await Promise.all([done(store.getAllKeys()), done(store.getAll())]);
    return { name, keyPath, autoIncrement, indexes, keys: await encode(keys), values: await encode(values) };
  }

  async function dumpDatabase({ name, version }) {
    const database = await done(indexedDB.open(name));
    const stores = [...database.objectStoreNames].map((one) => database.transaction(one).objectStore(one));
    return { name, version, stores: await Promise.all(stores.map(dumpStore)) };
  }

  async function restoreDatabase({ name, version, stores }) {
    const opening = indexedDB.open(name, version);
    opening.addEventListener('upgradeneeded', () => {
      for (const { name: storeName, keyPath, autoIncrement, indexes, keys, values } of stores) {
        const store = opening.result.createObjectStore(storeName, { keyPath, autoIncrement });
        for (const index of indexes) store.createIndex(...index);
        for (const [i, value] of values.entries()) store.put(value, keyPath === null ? keys[i] : undefined);
      }
    });
    (await done(opening)).close();
  }

  return {
    /** Call this before the app starts. `restore` makes the keys unextractable again. */
    makeKeysExtractable() {
      const generateKey = crypto.subtle.generateKey.bind(crypto.subtle);
      crypto.subtle.generateKey = (algorithm, _extractable, usages) => generateKey(algorithm, true, usages);
    },

    async dump() {
      const databases = await Promise.all((await indexedDB.databases()).map(dumpDatabase));
      return JSON.stringify({ items: Object.entries(localStorage), databases }, undefined, 1);
    },

    async restore(dumped) {
      const { items, databases } = await decode(dumped);
      for (const [key, value] of items) localStorage.setItem(key, value);
      await Promise.all(databases.map(restoreDatabase));
    },
  };
})();
