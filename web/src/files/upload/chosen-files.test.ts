import { beforeEach, expect, it, vi } from 'vitest';
import { localStore } from '../../browser/page-storage.js';
import { t } from '../../i18n/translate.js';
import { ChosenFiles } from './chosen-files.js';

beforeEach(() => {
  while (localStore.length > 0) localStore.removeItem(localStore.key(0) ?? '');
});

/** `load` opens another tab. */
function startChosen() {
  const kept = new Map<string, Blob>();
  let ids = 0;
  const contents = {
    add: async (id: string, content: Blob) => {
      kept.set(id, content);
      return Promise.resolve(id);
    },
    get: async (id: string) => Promise.resolve(kept.get(id)),
    remove: async (id: string) => Promise.resolve(void kept.delete(id)),
  };
  const load = () => new ChosenFiles(contents, () => `file ${(ids += 1)}`, localStore);
  return { chosen: load(), kept, load };
}

const file = (name: string) => new File(['content'], name);

it('has the files of each conversation until they are sent', async () => {
  const { chosen, kept } = startChosen();
  await chosen.add('ben', [file('a.txt'), file('b.txt')]);
  await chosen.add('cleo', [file('c.txt')]);
  chosen.remove('ben', 'file 1');
  await expect.poll(() => [...kept.keys()]).toEqual(['file 2', 'file 3']);

  const { files, putBack } = chosen.take('ben');
  expect(await files).toEqual([{ name: 'b.txt', size: 7, clientFileId: 'file 2', kind: null }]);
  expect(chosen.get('ben').files).toEqual([]);
  await chosen.add('ben', [file('d.txt')]);
  putBack();
  expect(chosen.get('ben').files.map(({ name }) => name)).toEqual(['b.txt', 'd.txt']);
  expect(chosen.get('cleo').files).toHaveLength(1);
});

it('has files at once, for a message that is sent right away', async () => {
  const { chosen } = startChosen();
  void chosen.add('ben', [file('a.txt')]);
  expect(await chosen.take('ben').files).toHaveLength(1);
});

it('replaces a file in its place, also for the next page', async () => {
  const { chosen, kept, load } = startChosen();
  await chosen.add('ben', [file('a.png'), file('b.png')]);
  chosen.replace('ben', 'file 1', file('cropped.png'));
  await expect.poll(() => [...kept.keys()]).toEqual(['file 2', 'file 3']);
  const next = load();
  await next.restore('ben');
  for (const tab of [chosen, next])
    expect(tab.get('ben').files.map(({ name }) => name)).toEqual(['cropped.png', 'b.png']);
});

it('says which files it does not take', async () => {
  const { chosen } = startChosen();
  await chosen.add(
    'ben',
    Array.from({ length: 11 }, (_, i) => file(`${i}.txt`)),
  );
  expect(chosen.get('ben').files).toHaveLength(10);
  expect(chosen.get('ben').problem).toBe(t('files.tooMany', { max: 10 }));
  // As browsers do with a folder.
  const folder = Object.assign(file('folder'), {
    slice: () => ({ arrayBuffer: async () => Promise.reject(new Error('a folder')) }),
  });
  await chosen.add('cleo', [folder, file('a.txt')]);
  expect(chosen.get('cleo').files.map(({ name }) => name)).toEqual(['a.txt']);
  expect(chosen.get('cleo').problem).toContain('Folders');
});

it('stores a file again that was chosen so long ago that it was removed', async () => {
  const { chosen, kept } = startChosen();
  await chosen.add('ben', [file('a.txt')]);
  kept.clear();
  await chosen.take('ben').files;
  expect([...kept.keys()]).toEqual(['file 1']);
});

it('has the chosen files again after a reload, and each of them once', async () => {
  const { chosen: before, load } = startChosen();
  await before.add('ben', [file('a.jpg')]);
  await before.restore('ben');
  expect(before.get('ben').files).toHaveLength(1);

  const after = load();
  await after.restore('ben');
  expect(await after.take('ben').files).toEqual([
    { name: 'a.jpg', size: 7, clientFileId: 'file 1', kind: null },
  ]);
  expect(localStore.length).toBe(0);
});

it('knows the files of conversations that are not open, and says if one is missing', async () => {
  const { chosen, kept, load } = startChosen();
  await chosen.add('ben', [file('a.txt'), file('b.txt')]);
  const after = load();
  expect(after.allIds()).toEqual(['file 1', 'file 2']);
  kept.delete('file 1');
  await after.restore('ben');
  expect(after.get('ben').problem).toBe(t('messages.chosenMissing'));
  expect(after.allIds()).toEqual(['file 2']);
});

it('leaves a content to the tab that has sent it', async () => {
  const { chosen, kept, load } = startChosen();
  await chosen.add('ben', [file('a.txt')]);
  const [removing, sending] = [load(), load()];
  await Promise.all([removing.restore('ben'), sending.restore('ben')]);
  await chosen.take('ben').files;
  removing.remove('ben', 'file 1');
  expect(await sending.take('ben').files).toEqual([]);
  expect([...kept.keys()]).toEqual(['file 1']);
});

it('never sends a picture that another tab has cropped', async () => {
  const { chosen, load } = startChosen();
  await chosen.add('ben', [file('a.png'), file('b.png')]);
  const [told, untold] = [load(), load()];
  await Promise.all([told.restore('ben'), untold.restore('ben')]);
  chosen.replace('ben', 'file 1', file('cropped.png'));
  told.changedElsewhere('holdfast/chosen ben');
  await expect.poll(() => told.get('ben').files.map(({ name }) => name)).toEqual(['cropped.png', 'b.png']);
  expect(await untold.take('ben').files).toMatchObject([{ name: 'b.png' }]);
});

it('waits for a content that another tab is still storing', async () => {
  const { chosen, kept, load } = startChosen();
  const other = load();
  await other.restore('ben');
  const adding = chosen.add('ben', [file('a.png')]);
  other.changedElsewhere('holdfast/chosen ben');
  await adding;
  await expect.poll(() => kept.size).toBe(1);
  other.changedElsewhere('holdfast/chosen-stored');
  await expect.poll(() => other.get('ben')).toMatchObject({ files: [{ name: 'a.png' }], problem: '' });
});

it('sends a file that a full storage could not list', async () => {
  const { chosen } = startChosen();
  const full = vi.spyOn(localStore, 'setItem').mockReturnValue();
  await chosen.add('ben', [file('a.png')]);
  await chosen.get('ben').files[0]?.kept;
  full.mockRestore();
  expect(await chosen.take('ben').files).toHaveLength(1);
});

it('clears files that are shown, only stored, or still to come', async () => {
  const { chosen, kept, load } = startChosen();
  await load().add('ann ben', [file('a.txt')]);
  await chosen.add('ann cleo', [file('b.txt')]);
  await chosen.add('dan ben', [file('c.txt')]);
  const late = chosen.add('ann eve', [file('d.txt')]);
  await Promise.all([chosen.clear((draft) => draft.startsWith('ann ')), late]);
  expect([[...kept.keys()], chosen.allIds()]).toEqual([['file 3'], ['file 3']]);
  expect(chosen.has((_, draft) => draft.startsWith('ann '))).toBe(false);
});
