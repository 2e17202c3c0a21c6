import { boxesIn, contentOfBox, empty, type Box } from './boxes.js';
import { FormatError, type ByteSource } from './byte-source.js';
import type { Changes } from './changes.js';
import type { PictureSize } from './picture-size.js';

/** What players need, by the box that contains it. All others go, such as `udta` and `meta` with the place. */
const needed: Readonly<Record<string, ReadonlySet<string>>> = {
  moov: new Set(['mvhd', 'trak', 'mvex', 'iods']),
  trak: new Set(['tkhd', 'edts', 'mdia', 'tref', 'tapt', 'load']),
  mdia: new Set(['mdhd', 'hdlr', 'minf', 'elng']),
  moof: new Set(['mfhd', 'traf']),
  traf: new Set('tfhd tfdt trun sdtp sbgp sgpd subs saiz saio senc'.split(' ')),
};
/**
 * Tracks that stay: picture, sound, transparency. Others are measurements of the camera, with the place at each
 * moment, and subtitles, in which drones write it.
 */
const kept = new Set(['vide', 'soun', 'auxv', 'pict']);

export type Movie = PictureSize & { readonly hasPicture: boolean };

type Track = PictureSize & {
  readonly id: number;
  readonly box: Box;
  readonly parts: readonly Box[];
  readonly handler: string;
};

/**
 * Removes private details from the `moov` and `moof` boxes of a video or a sound, and the samples of the tracks
 * that go. Formats: ISO/IEC 14496-12, QuickTime File Format.
 */
export async function cleanMovie(
  source: ByteSource,
  changes: Changes,
  boxes: readonly Box[],
): Promise<Movie> {
  const movie = boxes.find(({ type }) => type === 'moov');
  if (!movie) throw new FormatError('the video has no movie header');
  await erasePlaces(source, changes, movie);
  const parts = await clean(source, changes, movie);
  const header = parts.find(({ type }) => type === 'mvhd');
  if (!header) throw new FormatError("the video's movie header is compressed");
  await wipeTimes(source, changes, header);
  const tracks: Track[] = [];
  for (const part of parts) if (part.type === 'trak') tracks.push(await readTrack(source, part));
  const gone = new Set(tracks.filter(({ handler }) => !kept.has(handler)).map(({ id }) => id));
  const isFragmented = parts.some(({ type }) => type === 'mvex');
  for (const track of tracks) {
    if (kept.has(track.handler)) await cleanTrack(source, changes, track, gone);
    else if (isFragmented) throw new FormatError('the video has metadata in every fragment');
    else {
      for (const { from, to } of await samplesOf(source, track)) changes.erase(from, to);
      await empty(changes, track.box);
    }
  }
  for (const fragment of boxes) {
    if (fragment.type !== 'moof') continue;
    for (const part of await clean(source, changes, fragment))
      if (part.type === 'traf') await clean(source, changes, part);
  }
  const shown = tracks.find(({ handler, width }) => handler === 'vide' && width > 0);
  const { width = 0, height = 0 } = shown ?? {};
  return { width, height, hasPicture: tracks.some(({ handler }) => handler !== 'soun' && kept.has(handler)) };
}

/** Dashcams with Novatek's chips write the place between the frames, and list these blocks in `gps ` instead of a track. */
async function erasePlaces(source: ByteSource, changes: Changes, { body, end }: Box): Promise<void> {
  const list = (await boxesIn(source, body, end)).find(({ type }) => type === 'gps ');
  if (!list) return;
  const blocks: (readonly [at: number, length: number])[] = [];
  for (const fields = (await contentOfBox(source, list)).skip(8); fields.left >= 8;)
    blocks.push([fields.number(4), fields.number(4)]);
  // In the order of the file, because each jump back loads a part of it again.
  for (const [at, length] of blocks.sort(([one], [other]) => one - other)) {
    if (at + 12 > source.size) continue;
    // In a video that was cut, the list can point at frames.
    if ((await source.bytes(at + 4, 8)).toString('latin1') === 'freeGPS ') changes.erase(at + 8, at + length);
  }
}

/** Empties what is not needed, and returns the rest. */
async function clean(source: ByteSource, changes: Changes, box: Box): Promise<Box[]> {
  const parts = await boxesIn(source, box.body, box.end);
  const isNeeded = ({ type }: Box) => needed[box.type]?.has(type) ?? false;
  for (const part of parts) if (!isNeeded(part)) await empty(changes, part);
  return parts.filter(isNeeded);
}

async function readTrack(source: ByteSource, box: Box): Promise<Track> {
  const parts = await boxesIn(source, box.body, box.end);
  const media = await inside(source, parts, 'mdia');
  const handler = await contentOfBox(source, part(media, 'hdlr'));
  const header = await contentOfBox(source, part(parts, 'tkhd'));
  const isLong = header.number(1) === 1;
  // Times, id and duration of the track, then its layer and its volume.
  const id = header.skip(isLong ? 19 : 11).number(4);
  header.skip(isLong ? 28 : 24);
  // The matrix that turns the picture.
  const isTurned = header.number(4) === 0;
  const [width, height] = [header.skip(32).number(2), header.skip(2).number(2)];
  const size = isTurned ? { width: height, height: width } : { width, height };
  return { id, box, parts, handler: handler.skip(8).text(4), ...size };
}

/** `gone`: ids of tracks that are removed. */
async function cleanTrack(
  source: ByteSource,
  changes: Changes,
  track: Track,
  gone: ReadonlySet<number>,
): Promise<void> {
  const parts = await clean(source, changes, track.box);
  const references = parts.find(({ type }) => type === 'tref');
  for (const { body, end } of references ? await boxesIn(source, references.body, references.end) : []) {
    for (let at = body; at + 4 <= end; at += 4) {
      // 0 means no track.
      if (gone.has((await source.bytes(at, 4)).readUInt32BE())) await changes.wipe(at, at + 4);
    }
  }
  await wipeTimes(source, changes, part(parts, 'tkhd'));
  const media = await clean(source, changes, part(parts, 'mdia'));
  await wipeTimes(source, changes, part(media, 'mdhd'));
  // Names of the camera.
  const handler = part(media, 'hdlr');
  await changes.wipe(handler.body + 24, handler.end);
  if (track.handler !== 'vide') return;
  const table = part(await inside(source, await inside(source, media, 'minf'), 'stbl'), 'stsd');
  for (const entry of await boxesIn(source, table.body + 8, table.end))
    if (entry.end >= entry.start + 86) await changes.wipe(entry.start + 50, entry.start + 82);
}

/** The times of creation and change follow the version and flags. */
async function wipeTimes(source: ByteSource, changes: Changes, { body }: Box): Promise<void> {
  const isLong = (await source.bytes(body, 1))[0] === 1;
  await changes.wipe(body + 4, body + (isLong ? 20 : 12));
}

/** Where the samples of a track are: in chunks, each of which has some of them one after the other. */
async function samplesOf(source: ByteSource, { parts }: Track) {
  const media = await inside(source, parts, 'mdia');
  const tables = await inside(source, await inside(source, media, 'minf'), 'stbl');
  const sizes = await contentOfBox(source, part(tables, 'stsz'));
  const common = sizes.skip(4).number(4);
  let samples = sizes.number(4);
  const runs = await contentOfBox(source, part(tables, 'stsc'));
  const runEnd = { left: runs.skip(4).number(4) };
  const long = tables.find(({ type }) => type === 'co64');
  const offsets = await contentOfBox(source, long ?? part(tables, 'stco'));
  const places: { readonly from: number; readonly to: number }[] = [];
  let perChunk = 0;
  let nextRun = readRun(runs, runEnd);
  for (let chunk = 1, count = offsets.skip(4).number(4); chunk <= count && samples > 0; chunk += 1) {
    if (chunk === nextRun?.first) {
      perChunk = nextRun.samples;
      nextRun = readRun(runs, runEnd);
    }
    const from = offsets.number(long ? 8 : 4);
    let to = from;
    const own = Math.min(perChunk, samples);
    samples -= own;
    if (common > 0) to += own * common;
    else for (let i = 0; i < own; i += 1) to += sizes.number(4);
    places.push({ from, to });
  }
  return places;
}

/** Chunks from `first` on have this number of samples. */
function readRun(runs: Awaited<ReturnType<typeof contentOfBox>>, end: { left: number }) {
  if (end.left === 0) return undefined;
  end.left -= 1;
  const run = { first: runs.number(4), samples: runs.number(4) };
  runs.skip(4);
  return run;
}

async function inside(source: ByteSource, boxes: readonly Box[], type: string): Promise<Box[]> {
  const { body, end } = part(boxes, type);
  return boxesIn(source, body, end);
}

function part(boxes: readonly Box[], type: string): Box {
  const box = boxes.find((one) => one.type === type);
  if (!box) throw new FormatError(`the video has no ${type} box`);
  return box;
}
