import { entryOf } from '../../../../kernel/records';
import type { ArrowView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import { ResourceMark } from '../ResourceMark';
import { DETAIL } from '../room/detail';
import { placementMessages } from './messages';
import { scoreText } from './score-bars';

/** The resource that a constraint restricts, and then the one that it depends on. */
const endsOf = ({ kind, from, to }: ArrowView) => (kind === 'with' || kind === 'apart' ? [from, to] : [to, from]);

/** In a lab, a constraint is an arrow on the node of its dependent resource. If that is stopped, it is on the other's. */
export function ConstraintLines({ arrows, machine }: { arrows: readonly ArrowView[]; machine: string }) {
  const { view, selectedResource } = useDrawing();
  // A selected resource has tags for all of its constraints.
  if (selectedResource !== null) return null;

  const isHere = (arrow: ArrowView) =>
    endsOf(arrow)
      .map((id) => entryOf(view.resources, id)?.places ?? [])
      .find((places) => places.length > 0)
      ?.some((place) => place.machine === machine);

  // biome-ignore lint/suspicious/noArrayIndexKey: two constraints may join the same resources
  return arrows.filter(isHere).map((arrow, at) => <ConstraintLine key={`${arrow.kind} ${at}`} arrow={arrow} />);
}

function ConstraintLine({ arrow }: { arrow: ArrowView }) {
  const t = useMessages(placementMessages);
  const { kind, from, to, isMandatory, score, role } = arrow;
  const [, needed] = endsOf(arrow);

  const nameOf = (id: string) => (role && id === needed ? t.inRole[role](id) : id);
  const markOf = (id: string) => role && id === needed && <ResourceMark state={role} />;
  const sentence = t.constraint[kind](nameOf(from), nameOf(to));
  const strength = score === undefined ? t.optional : scoreText(score);
  const text = isMandatory ? sentence : `${sentence} (${strength})`;

  return (
    <p
      className={classes('constraint-line', !isMandatory && 'is-optional')}
      role="img"
      aria-label={text}
      title={text}
      data-detail={DETAIL.role}
    >
      <b>
        {markOf(from)}
        {from}
      </b>
      <span>
        <i />
        {t.arrow[kind]}
        <i />
      </span>
      <b>
        {markOf(to)}
        {to}
      </b>
    </p>
  );
}
