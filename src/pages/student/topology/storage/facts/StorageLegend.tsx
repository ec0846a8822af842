import type { ReactNode } from 'react';
import { useMessages } from '../../../../messages';
import { Glyph } from '../../Glyph';
import type { Line, Mark } from '../layout/parts';
import { Lines, Marks } from '../room/Lines';
import { legendMessages } from './legend-messages';
import '../room/storage.css';
import './legend.css';

const WIRE: Line['points'] = [
  [0, 11],
  [46, 11],
];

const part = (kind: string, look?: string, content?: ReactNode) => (
  <span className="part" data-part={kind} data-look={look}>
    {content}
  </span>
);

const wire = (line: Omit<Line, 'points'>, kind?: Mark['kind'], places = [23]) => (
  <>
    <Lines lines={[{ ...line, points: WIRE }]} />
    <Marks marks={kind ? places.map((x) => ({ kind, at: [x, 11] })) : []} />
  </>
);

const SYMBOLS: Record<keyof typeof legendMessages.en.symbols, ReactNode> = {
  used: part('layer', 'used'),
  present: part('layer', 'present'),
  waiting: part('layer', 'waiting'),
  inactive: part('layer', 'unusable'),
  barred: part('layer', 'barred'),
  failed: part('layer', 'failed'),
  directory: <span className="part" data-part="layer" data-layer="directory" />,
  files: part('layer', 'used', <i className="served-files" />),
  session: wire({ tone: 'idle' }),
  known: wire({ tone: 'known' }),
  broken: wire({ tone: 'idle', cutAt: 6 }),
  writes: wire({ tone: 'writes' }, 'write'),
  queued: wire({ tone: 'waits' }, 'queued', [9, 23, 37]),
  refused: wire({ tone: 'plain' }, 'cross'),
  door: part('door', 'present'),
  owner: part('owner'),
  key: part('key', 'present', <Glyph name="key" />),
  lock: part('lock', undefined, <Glyph name="lock" />),
  held: wire({ tone: 'held' }),
};

/** The legend's section on the overview's picture of storage. Its symbols are that picture's own parts. */
export function StorageLegend() {
  const t = useMessages(legendMessages);

  return (
    <>
      <h3>{t.title}</h3>
      <ul className="legend-items storage-legend">
        {(Object.keys(SYMBOLS) as (keyof typeof SYMBOLS)[]).map((name) => (
          <li key={name}>
            <span className="storage-symbol" aria-hidden="true">
              {SYMBOLS[name]}
            </span>
            {t.symbols[name]}
          </li>
        ))}
      </ul>
    </>
  );
}
