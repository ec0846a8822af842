import type { ReactNode } from 'react';
import type { TileState, TileView } from '../../../views/tiles/tile-view';
import { useMessages, useTranslate } from '../../messages';
import { FaultDrawing } from './FaultDrawing';
import { tileMessages } from './messages';
import './tiles.css';

interface Props {
  readonly tile: TileView;
  readonly isSelected?: boolean;
  /** Without it, the tile can't be pressed. */
  readonly onSelect?: () => void;
}

/** A longer name, which is an author's sentence, is set smaller. */
const SHORT_NAME = 20;

const MARKS: Partial<Record<TileState, string>> = {
  passed: 'M4.8 8.2l2.3 2.4 4.2-4.8',
  failed: 'M5.5 5.5l5 5m0-5l-5 5',
  unjudged: 'M5 8h6',
};

const UNMARKED: readonly TileState[] = ['waiting', 'locked', 'unneeded'];

/** A trial: its fault in miniature, its name, and what came of it. It belongs in a `TileGrid`. */
export function Tile({ tile: { picture, name, state, outcome, tries = 1 }, isSelected = false, onSelect }: Props) {
  const t = useMessages(tileMessages);
  const translate = useTranslate();

  const title = translate(name);
  const told = [title, outcome && translate(outcome), t.states[state], tries > 1 && t.tries(tries)].filter(Boolean);

  return (
    <li>
      <button
        type="button"
        className="tile"
        data-state={state}
        title={told.join('\n')}
        aria-label={told.join(', ')}
        aria-current={isSelected}
        aria-disabled={!onSelect}
        onClick={onSelect}
      >
        <FaultDrawing picture={picture} />
        {!UNMARKED.includes(state) && (
          <svg className="tile-mark" viewBox="0 0 16 16" aria-hidden="true">
            <circle cx="8" cy="8" r="7.25" />
            <path d={MARKS[state]} />
          </svg>
        )}
        <span className="tile-name" data-long={title.length > SHORT_NAME}>
          {title}
        </span>
        <span className="tile-outcome">{outcome && translate(outcome)}</span>
      </button>
    </li>
  );
}

interface GridProps {
  readonly label: string;
  /** The tiles show only their pictures and marks. */
  readonly isCompact?: boolean;
  readonly children: ReactNode;
}

export function TileGrid({ label, isCompact = false, children }: GridProps) {
  return (
    <ul className="tiles" aria-label={label} data-compact={isCompact}>
      {children}
    </ul>
  );
}

/** The words of one tile of a compact grid. A screen reader has them from the tile itself. */
export function TileCaption({ tile: { name, state, outcome } }: { tile: TileView }) {
  const translate = useTranslate();

  return (
    <p className="tile-caption" data-state={state} aria-hidden="true">
      <b>{translate(name)}</b> <span>{outcome && translate(outcome)}</span>
    </p>
  );
}
