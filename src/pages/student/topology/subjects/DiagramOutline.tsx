import { type CSSProperties, useRef } from 'react';
import type { StageSubject } from '../../../../lab/format/schema';
import type { Diagram, DiagramRow } from '../../../../views/stage/diagram';
import { useMessages } from '../../../messages';
import { InlineCode } from '../../../shared/ui/InlineCode';
import type { TopologyActions } from '../actions';
import { Control } from '../Control';
import styles from './diagram-outline.module.css';
import { foldCells } from './fold';
import { Marks, Name } from './Marks';
import { subjectMessages } from './messages';
import { RowSymbol } from './RowSymbol';
import { useScrollStop } from './use-scroll-stop';
import { useScrollToTrouble } from './use-scroll-to-trouble';

interface OutlineProps {
  readonly subject: StageSubject;
  readonly diagram: Diagram;
  readonly actions: TopologyActions | undefined;
}

/** A subject's table without its columns: what is alike on several machines is said once. */
export function DiagramOutline({ subject, diagram, actions }: OutlineProps) {
  const t = useMessages(subjectMessages);
  const box = useRef<HTMLDivElement>(null);
  const tabIndex = useScrollStop(box);
  const { rows } = diagram;
  useScrollToTrouble(box, rows);
  const troubled = diagram.servers.filter(({ marks }) =>
    marks.some(({ tone, isLost }) => isLost || tone === 'warn' || tone === 'bad'),
  );

  return (
    <section className={`diagram-box ${styles.outline}`} ref={box} tabIndex={tabIndex} aria-label={t.subjects[subject]}>
      <ul>
        {troubled.map(({ machine, marks }) => (
          <li key={machine} data-depth={0}>
            <strong>{machine}</strong> <Marks marks={marks} />
          </li>
        ))}
        {rows.map((row) => (
          <Entry key={row.id} row={row} columns={diagram.columns} actions={actions} />
        ))}
      </ul>
      {diagram.hint && (
        <p>
          <InlineCode text={diagram.hint} />
        </p>
      )}
    </section>
  );
}

function Entry({
  row,
  columns,
  actions,
}: { row: DiagramRow; columns: readonly string[] } & Pick<OutlineProps, 'actions'>) {
  const t = useMessages(subjectMessages);
  const { kind, depth, label, name, detail, disk, isLost } = row;
  const isEverywhere = (machines: readonly string[]) => columns.length > 1 && machines.length === columns.length;

  return (
    <li data-kind={kind} data-depth={depth} style={{ '--depth': depth } as CSSProperties}>
      <Control
        className={styles.title}
        title={detail}
        onClick={disk && actions ? () => actions.selectDisk?.(disk) : undefined}
      >
        <RowSymbol kind={kind} />
        {label} {name && <Name text={name} />}
      </Control>{' '}
      <Marks marks={isLost ? [{ id: 'lost', tone: 'bad', text: t.lost }] : row.notes} />
      {foldCells(row).map(({ machines, marks }) => (
        <span key={machines[0]} className={styles.seen}>
          <span title={machines.join(', ')}>{isEverywhere(machines) ? t.all : machines.join(', ')}</span>{' '}
          <Marks marks={marks} />
        </span>
      ))}
    </li>
  );
}
