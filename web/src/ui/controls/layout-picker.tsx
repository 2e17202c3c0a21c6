import type { Layout } from '../../../../src/client/types.js';
import { layoutNames } from '../../../../src/client/rules/layout-names.js';
import { t } from '../../i18n/translate.js';
import styles from './layout-picker.module.css';
import { RadioGroup } from './radio-group.js';

type LayoutPickerProps = {
  readonly label: string;
  readonly hint: string;
  readonly value: Layout;
  readonly onValue: (layout: Layout) => void;
};

/** The layouts, each with a small drawing of its messages. */
export function LayoutPicker(props: LayoutPickerProps) {
  const options = layoutNames.map((layout) => [layout, t(`settings.layouts.${layout}`)] as const);
  return <RadioGroup {...props} options={options} preview={(layout) => <Preview layout={layout} />} />;
}

/** Rounded bars in a drawing of 120 by 64: x, y, width, height and look. */
type Bar = readonly [number, number, number, number, 'face' | 'name' | 'text'];

const drawings: Readonly<Record<Layout, readonly Bar[]>> = {
  standard: [10, 36].flatMap((y): Bar[] => [
    [10, y, 14, 14, 'face'],
    [29, y, 28, 4, 'name'],
    [29, y + 7, 78, 4, 'text'],
    [29, y + 14, 50, 4, 'text'],
  ]),
  team: [58, 40, 52, 30, 46].flatMap((width, line): Bar[] => [
    [10, 10 + line * 10, 9, 4, 'text'],
    [22, 9 + line * 10, 6, 6, 'face'],
    [31, 10 + line * 10, 16, 4, 'name'],
    [52, 10 + line * 10, width, 4, 'text'],
  ]),
  bubbles: [
    [10, 9, 62, 13, 'text'],
    [54, 26, 56, 13, 'face'],
    [10, 43, 44, 13, 'text'],
  ],
};

function Preview({ layout }: { readonly layout: Layout }) {
  return (
    <svg className={styles.preview} viewBox="0 0 120 64" aria-hidden="true">
      {drawings[layout].map(([x, y, width, height, look]) => (
        <rect
          key={`${x} ${y}`}
          x={x}
          y={y}
          width={width}
          height={height}
          rx={height / 2}
          className={styles[look]}
        />
      ))}
    </svg>
  );
}
