import { useMessages } from '../../messages';
import type { MarkType } from './lane-model';
import { legendMessages } from './legend-messages';
import { MARK_SHAPES } from './marks';

/** Explains the lines and marks of the lanes. */
export default function Legend() {
  const { lines, marks } = useMessages(legendMessages);
  return (
    <ul className="timeline-legend">
      {Object.entries(lines).map(([state, text]) => (
        <li key={state}>
          <svg width={20} height={12} aria-hidden="true">
            <path className={`standing-${state}`} d="M0 6H20" />
          </svg>
          {text}
        </li>
      ))}
      {Object.entries(marks).map(([type, text]) => (
        <li key={type}>
          <svg className={`mark-${type}`} width={14} height={14} viewBox="-7 -7 14 14" aria-hidden="true">
            <path className="mark" d={MARK_SHAPES[type as MarkType]} />
          </svg>
          {text}
        </li>
      ))}
    </ul>
  );
}
