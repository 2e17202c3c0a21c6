import { stickerSide, type Sticker } from '../../../../src/model/content/file-kind.js';
import { idOfMood, moods, type Mood } from '../../../../src/model/content/moods.js';
import { resizePicture } from '../../files/pictures/resize-picture.js';
import {
  both,
  colours,
  dot,
  eye,
  eyes,
  frontArm,
  gladEyes,
  grin,
  line,
  octopus,
  placed,
  shape,
  shutEyes,
  smile,
  type Pose,
} from './octopus.js';

export type PackSticker = {
  readonly mood: Mood;
  readonly url: string;
};

const { ink, red, gold, green, violet, water, white, cheek, light } = colours;
const heart = shape('M0 9C-15-1-8-13 0-5 8-13 15-1 0 9Z', red, 2);
const spark = shape('M0-8Q1-1 8 0 1 1 0 8-1 1-8 0-1-1 0-8Z', gold, 1.8);
const drop = shape('M0-7C8 3 4 7 0 7S-8 3 0-7Z', water, 1.8);
const badge = (fill: string, sign: string) => dot(0, 0, 17.5) + dot(0, 0, 15, fill) + line(sign, white, 5);
const petals = [0, 72, 144, 216, 288].map((turn) => placed(dot(0, -8, 7.5), 0, 0, 1, turn)).join('');
const flower =
  petals + petals.replaceAll('7.5', '5.4').replaceAll(ink, cheek) + dot(0, 0, 6) + dot(0, 0, 4.2, gold);
const [leftDown, rightDown] = ['M34 78q-8 12-18 7', 'M94 78q8 12 18 7'];
const [leftUp, rightUp] = ['M32 76q-18-1-18-20', 'M96 76q18-1 18-20'];

const poses: Record<Mood, Pose> = {
  hello: {
    arms: `${leftDown}M96 76q19-4 16-28`,
    face: eyes + grin,
    lean: -7,
    before: line('M108 33q8-1 13 6M110 25q10 0 16 8', ink, 2.5),
  },
  thanks: {
    arms: `${leftDown}M96 78q14 2 15-10`,
    face: gladEyes + smile,
    lean: -4,
    behind: line('M111 70q-2-14 1-28', ink, 6.5) + line('M111 70q-2-14 1-28', green, 2.8),
    before: placed(flower, 111, 36) + placed(spark, 16, 38) + placed(spark, 28, 21, 0.7),
  },
  yes: {
    arms: `${leftDown}M96 76q16-4 13-26`,
    face: eye(49) + line('M85 58l-10 4 10 4') + grin,
    before: placed(badge(green, 'M-7 0l5 6 9-11'), 108, 31),
  },
  no: {
    arms: `M32 76q-16-4-13-26${rightDown}`,
    face: eye(49, 63) + eye(79, 63) + both(line('M44 52l11 3')) + line('M58 77q6-5 12 0'),
    before: placed(badge(red, 'M-6-6l12 12M6-6L-6 6'), 20, 31),
  },
  love: {
    arms: '',
    face: both(placed(heart, 48, 60, 0.95, -8)) + smile,
    before:
      placed(heart, 64, 98, 1.9) +
      both(frontArm('M42 81q-3 14 7 14', [43, 78]) + dot(40, 72, 6, cheek, 4)) +
      placed(heart, 110, 27, 1.15, 18) +
      placed(heart, 17, 35, 0.85, -18) +
      placed(heart, 90, 12, 0.6, 8),
  },
  laugh: {
    arms: leftDown + rightDown,
    face:
      both(line('M44 54l11 5-11 5')) +
      shape('M51 68h26c0 23-26 23-26 0Z', ink, 2) +
      dot(64, 80.5, 7, cheek, 3.8),
    lean: 10,
    before: both(placed(drop, 29, 62, 1.15, 65) + placed(drop, 14, 56, 0.75, 100)),
  },
  sad: {
    arms: 'M33 76q-11 4-12 15M95 76q11 4 12 15',
    face:
      both(line('M42 54q7 0 12-5')) +
      [49, 79].map((x) => eye(x, 64) + dot(x - 1.6, 66.5, 1.1, white)).join('') +
      line('M58 79q6-7 12 0') +
      placed(drop, 84, 78),
    before:
      shape('M92 22a6.500 6.500 0 0 1 1-13 10 10 0 0 1 19 0 6.500 6.500 0 0 1 1 13Z', light) +
      line('M101 28l-1 4M110 28l-1 4M108 38l-1 4', water),
  },
  thinking: {
    arms: leftDown,
    face: eye(51, 60) + eye(81, 60) + line('M44 51h11M75 47q6-5 12 0M58 75l10-2'),
    lean: -5,
    before:
      frontArm('M86 80q1 14-14 6', [85, 77]) +
      dot(88, 72, 6, cheek, 4) +
      dot(104, 37, 3.6) +
      dot(104, 37, 1.8, white) +
      shape('M99 28a9 9 0 0 1 0-18h16a9 9 0 0 1 0 18Z', white) +
      [99, 107, 115].map((x) => dot(x, 19, 2.2)).join(''),
  },
  party: {
    arms: leftUp + rightUp,
    face: gladEyes + grin,
    lean: 5,
    before:
      shape('M49 31 62 6l16 24q-14 7-29 1Z', violet) +
      line('M57 21l11-2M54 28l18-3', gold, 2.6) +
      dot(62, 6, 5.5) +
      dot(62, 6, 3.5, gold) +
      placed(spark, 104, 20) +
      line('M18 36q-6-6 0-9t0-9', red) +
      line('M113 37l5-4M33 16l3 5', green, 4) +
      dot(88, 10, 2.8, red) +
      dot(116, 94, 2.8, violet) +
      placed(spark, 14, 98, 0.7),
  },
  sleepy: {
    arms: 'M33 78q-6 10-14 11M95 78q6 10 14 11',
    face: shutEyes + dot(64, 76, 3.4, ink, 4.2),
    lean: -8,
    before:
      shape('M32 42C34 30 28 30 20 46 12 22 42 10 66 16q22 5 29 26Z', violet) +
      line('M32 44q32-14 64 0', ink, 12) +
      line('M32 44q32-14 64 0', white, 7) +
      dot(19, 49, 7) +
      dot(19, 49, 4.8, white) +
      shape('M114 13a12 12 0 1 0 12 17 10 10 0 0 1-12-17Z', gold, 2),
  },
  coffee: {
    arms: `${leftDown}M94 80q6 8 12 6`,
    face: shutEyes + smile,
    before:
      line('M115 72c12-2 12 15-1 13', ink, 7) +
      line('M115 72c12-2 12 15-1 13', red, 2.6) +
      shape('M89 66h28v18q0 10-10 10h-8q-10 0-10-10Z', red) +
      shape('M89 66c0-6 28-6 28 0s-28 6-28 0Z', '#7a4a2b') +
      placed(heart.replace(red, white).replace(ink, white), 103, 82, 0.5) +
      line('M108 55q-4-5 0-9t0-9M117 56q-3-4 0-7t0-7', '#8fa3a8'),
  },
  fire: {
    arms: leftUp + rightUp,
    face: both(shape('M38 56h22v6q0 8-11 8t-11-8Z', ink)) + line('M30 57h68') + line('M58 77q8 5 14-3'),
    behind:
      shape(
        'M28 66Q14 42 29 20q2 9 9 11Q38 10 62 2q-2 13 8 17 6-4 7-11 14 9 14 23 6-3 8-10 14 22 1 45Z',
        red,
      ) +
      `<path d="M34 50q-3-8 0-13l9 4q0-18 10-25 2 10 16 12l10-7q6 8 5 18l11-3q2 8-2 14Z" fill="${gold}"/>`,
    before: line('M43 63l4-4M73 63l4-4', white, 2),
  },
};

/** The stickers that everybody has. They are part of the page, so they need no server. */
export const builtInStickers = moods.map((mood): PackSticker => ({
  mood,
  url: `data:image/svg+xml,${encodeURIComponent(octopus(poses[mood], stickerSide))}`,
}));

/** The same as an ordinary sticker. Throws if the browser can't draw it. */
export async function packFile({ mood, url }: PackSticker): Promise<{ kind: Sticker; content: Blob }> {
  const image = new Image();
  image.src = url;
  await image.decode();
  const content = await resizePicture(image, stickerSide, 0.9);
  if (!content) throw new Error('the sticker could not be drawn');
  return { kind: { type: 'sticker', id: idOfMood(mood), mood }, content };
}
