import { useMessages } from '../../messages';
import { Bars } from '../lanes/Bars';
import type { Track } from '../lanes/bar-labels';
import type { MarkType } from './lane-model';
import { legendMessages } from './legend-messages';
import { MARK_SHAPES } from './marks';

const SAMPLE_TRACK: Track = { left: 0, right: 0, x: (time) => time };

/** Explains the bars, lines and marks of the lanes. */
export default function Legend() {
  const { bars, blank, lines, marks } = useMessages(legendMessages);
  return (
    <ul className="timeline-legend">
      {bars.map(([kind, text]) => (
        <li key={kind}>
          <svg width={20} height={12} aria-hidden="true">
            <Bars bars={[{ kind, from: 0, to: 20 }]} labels={[]} track={SAMPLE_TRACK} top={0} height={12} />
          </svg>
          {text}
        </li>
      ))}
      <li>{blank}</li>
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
