import type { ReactNode } from 'react';
import {
  childrenOf,
  shownText,
  sourceOf,
  standsAlone,
  type AnyNode,
  type Item,
  type MarkupNode,
  type TableRow,
} from '../../../../src/client/markup/markup-node.js';
import { t } from '../../i18n/translate.js';
import { classes } from '../../ui/styles/classes.js';
import { TextWithEmoji } from '../custom-emoji/emoji-picture.js';
import { Mention } from '../mentions/mention.js';
import { CodeBlock } from './code-block.js';
import { GroupName } from './group-name.js';
import { HorizontalScroller } from './horizontal-scroller.js';
import styles from './formatted-text.module.css';
import { LabelledLink, linkAttributes } from './labelled-link.js';
import { TaskBox } from './task-box.js';

type Reader = { readonly accountId: string | undefined };

type NodesProps = Reader & { readonly nodes: readonly MarkupNode[] };

/** Whether the nodes contain one of these kinds, at any depth. */
export function hasKind(nodes: readonly AnyNode[], ...kinds: readonly AnyNode['kind'][]): boolean {
  return nodes.some((node) => kinds.includes(node.kind) || hasKind(childrenOf(node), ...kinds));
}

/** Blocks and the text between them. Code and tables widen a message, while its sentences keep their usual width. */
export function MarkupView({ nodes, accountId }: NodesProps) {
  const isWide = hasKind(nodes, 'block', 'table');
  const runs: MarkupNode[][] = [];
  for (const [at, node] of nodes.entries()) {
    if (at === 0 || standsAlone(node) || standsAlone(nodes[at - 1])) runs.push([]);
    runs.at(-1)?.push(node);
  }
  return runs.map((run, at) => {
    const first = run.find(({ kind }) => kind !== 'mark');
    if (!first || standsAlone(first)) return <Nodes key={at} nodes={run} accountId={accountId} />;
    // An empty line below a block is only as high as the margin above it.
    const hasGap = at > 0 && first.kind === 'text' && first.text.startsWith('\n');
    const shown = hasGap
      ? run.toSpliced(
          run.indexOf(first),
          1,
          { kind: 'mark', text: '\n' },
          { kind: 'text', text: first.text.slice(1) },
        )
      : run;
    if (!isWide && !hasGap) return <Nodes key={at} nodes={run} accountId={accountId} />;
    return (
      <div key={at} className={classes(styles.prose, hasGap && styles.gap)} data-prose>
        <Nodes nodes={shown} accountId={accountId} />
      </div>
    );
  });
}

function Nodes({ nodes, accountId }: NodesProps) {
  let path: string | undefined;
  return nodes.map((node, at) => {
    if (node.kind === 'task')
      return (
        <Replaced key={at} typed={node.text}>
          <TaskBox {...node} label={shownText(nodes.slice(at + 1)).trim()} />
        </Replaced>
      );
    if (node.kind === 'mark' && node.path !== undefined) path = path === undefined ? node.path : undefined;
    const view = <NodeView key={at} node={node} accountId={accountId} />;
    if (path === undefined || node.kind === 'mark') return view;
    return (
      <span key={at} className={styles.relative} title={path}>
        {view}
      </span>
    );
  });
}

/** Shows the children, while copying takes what was typed. */
function Replaced({ typed, children }: { readonly typed: string; readonly children: ReactNode }) {
  if (typed === children) return typed;
  return (
    <>
      <span hidden>{typed}</span>
      <span data-tool>{children}</span>
    </>
  );
}

const inLine = { bold: 'strong', italic: 'em', strike: 's' } as const;

/** Names, links and code have a `dir`, so that the direction of their line comes from the words around them. */
function NodeView({ node, accountId }: Reader & { readonly node: Exclude<MarkupNode, { kind: 'task' }> }) {
  switch (node.kind) {
    case 'text':
      return <TextWithEmoji text={node.text} />;
    case 'mark':
      return <span hidden>{node.text}</span>;
    case 'number':
      return (
        <span className={styles.number}>
          <Replaced typed={node.text}>{node.shown}</Replaced>
        </span>
      );
    case 'entity':
      return <Replaced typed={node.text}>{node.value}</Replaced>;
    case 'heading':
      // No heading element: the page's outline is not for the writers of messages to change.
      return (
        <strong className={styles.heading} data-heading={node.level}>
          <Nodes nodes={node.parts} accountId={accountId} />
        </strong>
      );
    case 'rule':
      return (
        <div role="separator" className={styles.rule}>
          <Nodes nodes={node.parts} accountId={accountId} />
        </div>
      );
    case 'labelled':
      return (
        <LabelledLink link={node}>
          <Nodes nodes={node.parts} accountId={accountId} />
        </LabelledLink>
      );
    case 'group':
      return (
        <span dir="ltr">
          <GroupName text={node.text} />
        </span>
      );
    case 'link': {
      const { text, href } = node;
      return (
        <a {...linkAttributes(href)} className={styles.link} dir="ltr">
          {text}
        </a>
      );
    }
    case 'mention': {
      const { everyone, accountId: mentioned } = node.mention;
      const isCalled = accountId !== undefined && (everyone || mentioned === accountId);
      return <Mention text={node.text} mention={node.mention} isCalled={isCalled} />;
    }
    case 'block':
      return <CodeBlock {...node} />;
    case 'list':
      return (
        <ul role="list" className={styles.list} style={{ '--digits': digitsOf(node.parts) } as object}>
          {node.parts.map((item, at) => (
            <ItemView key={at} item={item} accountId={accountId} />
          ))}
        </ul>
      );
    case 'table':
      return (
        <HorizontalScroller label={t('messages.table')} className={styles.wide}>
          <table className={styles.table}>
            <tbody>
              {node.parts.map((row, at) => (
                <RowView key={at} row={row} accountId={accountId} />
              ))}
            </tbody>
          </table>
        </HorizontalScroller>
      );
    case 'code':
      return (
        <code className={styles.code} dir="auto" data-marked>
          {node.parts.map((part, at) =>
            part.kind === 'text' ? part.text : <Nodes key={at} nodes={[part]} accountId={accountId} />,
          )}
        </code>
      );
    case 'quote':
      return (
        <blockquote className={styles.quote} dir="auto">
          <MarkupView nodes={node.parts} accountId={accountId} />
        </blockquote>
      );
    default: {
      const Kind = inLine[node.kind];
      return (
        <Kind data-marked>
          <Nodes nodes={node.parts} accountId={accountId} />
        </Kind>
      );
    }
  }
}

function ItemView({ item, accountId }: Reader & { readonly item: Item }) {
  const { level, isNumbered, parts } = item;
  const hasBullet = !isNumbered && !parts.some(({ kind }) => kind === 'task');
  const isLoose = /\n[ \t\r>]*\n$/.test(sourceOf(parts));
  return (
    <li
      className={classes(
        styles.item,
        hasBullet && styles.bullet,
        isNumbered && styles.numbered,
        isLoose && styles.loose,
      )}
      data-level={level}
      dir="auto"
    >
      <MarkupView nodes={parts} accountId={accountId} />
    </li>
  );
}

function RowView({ row, accountId }: Reader & { readonly row: TableRow }) {
  const Kind = row.isHead ? 'th' : 'td';
  return (
    <tr>
      {row.parts.map(({ parts, side }, at) => (
        <Kind key={at} className={styles.cell} data-side={side} dir="auto">
          <Nodes nodes={parts} accountId={accountId} />
        </Kind>
      ))}
    </tr>
  );
}

/** The length of the longest number of a list. */
function digitsOf(items: readonly Item[]): number {
  return Math.max(
    1,
    ...items.map(({ parts }) => parts.find((part) => part.kind === 'number')?.shown.search(/\D|$/) ?? 1),
  );
}
