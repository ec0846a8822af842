import type { NodeSign } from './signs';

/** Writes are squares, which queue at a barrier. */
const QUEUE = 'M0 4.5h3v3H0zM5 4.5h3v3H5zM11 1v10';

const SYMBOLS: Record<NodeSign['kind'], string> = {
  barred: 'M6 1a5 5 0 1 0 .01 0zM2.5 2.5l7 7',
  locked: 'M2.3 5.3h7.4V11H2.3zM4 5.3V3.4a2 2 0 0 1 4 0v1.9',
  promoted: 'M1.8 10L1 3l2.9 2.6L6 1.8l2.1 3.8L11 3l-.8 7z',
  boot: 'M6 1v4.6M3.2 3a4.2 4.2 0 1 0 5.6 0',
  firewall: 'M1 1.5h10v9H1zM1 4.5h10M1 7.5h10M6 1.5v3M3.7 4.5v3M8.3 4.5v3M6 7.5v3',
  holding: QUEUE,
  held: QUEUE,
};

export function Sign({ sign: { kind, text }, detail }: { sign: NodeSign; detail?: number }) {
  return (
    <p className="node-sign" data-sign={kind} data-detail={detail}>
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <path d={SYMBOLS[kind]} />
      </svg>
      {text}
    </p>
  );
}
