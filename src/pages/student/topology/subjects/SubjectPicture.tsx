import { type CSSProperties, lazy, useMemo, useState } from 'react';
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { StageSubject } from '../../../../lab/format/schema';
import { type Diagram, hasTrouble } from '../../../../views/stage/diagram';
import { useMessages } from '../../../messages';
import { InlineCode } from '../../../shared/ui/InlineCode';
import { StateMark } from '../../../shared/ui/StateMark';
import { useSize } from '../../../shared/ui/use-size';
import type { Plan } from '../../outline/tally';
import type { TopologyActions } from '../actions';
import { classes } from '../drawing';
import { Narration } from '../mechanism/Narration';
import type { StageLevel } from '../stage-level';
import { Topology, type TopologyProps } from '../Topology';
import { DiagramOutline } from './DiagramOutline';
import { FailedResources } from './FailedResources';
import { Marks } from './Marks';
import { subjectMessages } from './messages';
import { Row } from './Row';
import { useScrollStop } from './use-scroll-stop';
import { useScrollToTrouble } from './use-scroll-to-trouble';
import './diagram.css';

const FencePicture = lazy(() => import('./fencing/FencePicture'));

/** In CSS px, on average. It only decides whether minor rows are folded. */
const ROW_HEIGHT = 26;
/** Below this width a row's title stands above its marks. */
const STACKED_BELOW = 560;
/** With padding and gaps, as in diagram.css. */
const WIDTH_MIN = { title: 176, column: 100 } as const;

interface PictureProps {
  readonly subject: StageSubject;
  readonly level: StageLevel;
  readonly view: PublicView;
  /** The panel shows why something has failed. */
  readonly hasCause?: boolean;
  /** Without them the picture is read-only. */
  readonly actions: TopologyActions | undefined;
}

interface SubjectProps extends PictureProps {
  readonly diagram: Diagram | undefined;
  readonly plan?: Plan;
  readonly selection: Pick<TopologyProps, 'selectedPart' | 'selectedDisk'>;
}

const hasBrokenPath = ({ fencing }: Diagram): boolean =>
  fencing?.nodes.some(({ paths }) => paths.some(({ problem }) => problem)) ?? false;

/** A subject other than the cluster: the room with its part lit, and its details. A long table can leave the room no space. */
export default function SubjectPicture({ diagram, plan, selection, ...props }: SubjectProps) {
  const [frame, { height }] = useSize<HTMLDivElement>();
  const hasDetails = props.level === 'details';
  const { toggleCable, selectPart, powerMenu } = props.actions ?? {};
  const isStorage = props.subject === 'storage';
  // A subject offers only what it lights up.
  const roomActions = useMemo(
    () => (isStorage ? { toggleCable, selectPart } : { powerMenu }),
    [isStorage, toggleCable, selectPart, powerMenu],
  );
  // Above the storage's table stands the picture of the overview.
  const room = isStorage ? ({ subject: 'cluster', level: 'overview', ...selection } as const) : undefined;
  return (
    <div className="topology subject-picture" ref={frame} data-subject={props.subject} aria-busy={!diagram}>
      {diagram && (
        <>
          <div className="subject-parts">
            {diagram.fencing && !diagram.hint ? (
              <FencePicture level={props.level} view={props.view} plan={plan} fencing={diagram.fencing} />
            ) : (
              <>
                <Topology {...props} {...room} actions={roomActions} plan={plan} headline={false} isOptional />
                {hasDetails ? (
                  <DiagramTable {...props} diagram={diagram} height={height} />
                ) : (
                  <DiagramOutline subject={props.subject} diagram={diagram} actions={props.actions} />
                )}
              </>
            )}
          </div>
          <FailedResources view={props.view} actions={props.actions} />
          {hasDetails && props.actions && (
            <Narration view={props.view} hasCause={props.hasCause || hasBrokenPath(diagram)} isUnderHeadline />
          )}
        </>
      )}
    </div>
  );
}

/** The picture is a table, so a screen reader can walk it by row and by machine. */
function DiagramTable({
  subject,
  diagram,
  view,
  actions,
  height,
}: PictureProps & { diagram: Diagram; height: number }) {
  const t = useMessages(subjectMessages);
  const { servers, columns, hint } = diagram;
  const [box, size] = useSize<HTMLDivElement>();
  const tabIndex = useScrollStop(box);
  const [isUnfolded, setUnfolded] = useState(false);
  const major = useMemo(() => diagram.rows.filter((row) => !row.isMinor || hasTrouble(row)), [diagram]);
  const isStacked = size.width < Math.max(STACKED_BELOW, WIDTH_MIN.title + columns.length * WIDTH_MIN.column);
  const rowHeight = isStacked ? 2 * ROW_HEIGHT : ROW_HEIGHT;
  const foldable = (diagram.rows.length + 1) * rowHeight > height ? diagram.rows.length - major.length : 0;
  const rows = foldable > 0 && !isUnfolded ? major : diagram.rows;
  useScrollToTrouble(box, rows, height);

  return (
    <section className="diagram-box" ref={box} tabIndex={tabIndex} aria-label={t.subjects[subject]}>
      <div
        className={classes('diagram', isStacked && 'is-stacked', columns.length === 0 && 'has-no-columns')}
        style={{ '--columns': columns.length } as CSSProperties}
      >
        <table aria-label={t.subjects[subject]}>
          <thead>
            <tr>
              <td className="diagram-servers">
                {servers.map(({ machine, marks }) => (
                  <span key={machine}>
                    <strong>{machine}</strong> <Marks marks={marks} />
                  </span>
                ))}
                {foldable > 0 && (
                  <button
                    type="button"
                    className="diagram-fold"
                    aria-expanded={isUnfolded}
                    onClick={() => setUnfolded(!isUnfolded)}
                  >
                    {isUnfolded ? t.fold : t.unfold(foldable)}
                  </button>
                )}
              </td>
              {columns.map((machine) => (
                <MachineHead key={machine} machine={machine} view={view} />
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, at) => (
              <Row
                key={row.id}
                row={row}
                neighbours={[rows[at - 1], rows[at + 1]]}
                columns={columns}
                actions={actions}
              />
            ))}
          </tbody>
        </table>
        {hint && (
          <p className="diagram-hint">
            <InlineCode text={hint} />
          </p>
        )}
      </div>
    </section>
  );
}

function MachineHead({ machine, view }: { machine: string; view: PublicView }) {
  const t = useMessages();
  const { lost, running } = useMessages(subjectMessages);
  const state = entryOf(view.machines, machine)?.state;
  return (
    <th scope="col" className={`state-${state ?? 'off'}`}>
      <span>
        <StateMark state={state ?? 'off'} /> <strong>{machine}</strong>{' '}
        <small>{state ? { ...t.state, running }[state] : lost}</small>
      </span>
    </th>
  );
}
