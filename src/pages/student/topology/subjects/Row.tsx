import type { CSSProperties } from 'react';
import { type DiagramRow, type Mark, marksAt } from '../../../../views/stage/diagram';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import type { TopologyActions } from '../actions';
import { Control } from '../Control';
import { classes } from '../drawing';
import { Marks, Name } from './Marks';
import { subjectMessages } from './messages';
import { RowSymbol } from './RowSymbol';

interface RowProps {
  readonly row: DiagramRow;
  /** The rows that are drawn above and below it. */
  readonly neighbours: readonly [DiagramRow | undefined, DiagramRow | undefined];
  readonly columns: readonly string[];
  readonly actions: TopologyActions | undefined;
}

/** These exist once for all machines, which a line through the columns says. */
const SHARED: readonly DiagramRow['kind'][] = ['target', 'disk', 'network', 'image', 'share'];

/** A guest that is off still has its interface, which has a name. */
const isAttached = ({ tone, code }: Mark) => tone !== 'absent' || code !== undefined;

const isPresent = (row: DiagramRow, machine: string) =>
  marksAt(row.cells, machine).some(({ tone, isLost }) => !isLost && (tone === 'plain' || tone === 'good'));

/** A machine's chain runs down from each step that it has passed, and ends at the first that it hasn't. */
const leadsTo = (upper: DiagramRow | undefined, lower: DiagramRow | undefined, machine: string) =>
  upper &&
  lower &&
  lower.depth > 0 &&
  lower.depth >= upper.depth &&
  isPresent(upper, machine) &&
  marksAt(lower.cells, machine).length > 0;

export function Row({ row, neighbours: [above, below], columns, actions }: RowProps) {
  const t = useMessages(subjectMessages);
  const { kind, depth, label, name, detail, notes, cells, disk, isLost } = row;
  const isSelected = useSession(({ selection }) => selection?.kind === 'disk' && selection.disk === disk);
  const railEnd =
    name && SHARED.includes(kind) ? columns.findLastIndex((machine) => marksAt(cells, machine).some(isAttached)) : -1;
  const isBroken = isLost || notes.some(({ tone }) => tone === 'bad');
  return (
    <tr
      className={classes(
        depth === 0 && 'is-first',
        row.isApart && 'is-apart',
        isLost && 'is-lost',
        isBroken && 'is-broken',
        isSelected && 'is-selected',
      )}
      data-kind={kind}
      style={{ '--depth': depth } as CSSProperties}
    >
      <th scope="row" className={classes((railEnd >= 0 || (kind === 'network' && columns.length === 0)) && 'has-rail')}>
        <div className="diagram-thing">
          <Control
            className="diagram-title"
            title={detail}
            onClick={disk && actions ? () => actions.selectDisk?.(disk) : undefined}
          >
            <RowSymbol kind={kind} />
            {label} {name && <Name text={name} />}
          </Control>{' '}
          <Marks marks={isLost ? [{ id: 'lost', tone: 'bad', text: t.lost }] : notes} />
        </div>
      </th>
      {columns.map((machine, at) => (
        <td
          key={machine}
          data-machine={machine}
          className={classes(
            at <= railEnd && 'has-rail',
            !marksAt(cells, machine).some(isAttached) && 'is-passed',
            at === railEnd && 'ends-rail',
            leadsTo(above, row, machine) && 'joins-above',
            leadsTo(row, below, machine) && 'joins-below',
          )}
        >
          <Marks marks={marksAt(cells, machine)} />
        </td>
      ))}
    </tr>
  );
}
