import type { ReactNode } from 'react';
import type { FaultPicture } from '../../../views/tiles/tile-view';

type Look = 'on' | 'off' | 'frozen' | 'aside';

const LEFT = 2;
const RIGHT = 64;

const machine = (x: number, look: Look = 'on') => (
  <rect className={`is-${look}`} x={x} y="3" width="34" height="26" rx="7" />
);

const service = (x: number, look: 'running' | 'frozen' | 'gone') => (
  <rect className={`is-${look}`} x={x + 6} y="11" width="22" height="10" rx="5" />
);

const disk = (look: Look) => (
  <path className={`is-${look}`} d="M41 9c0-5 18-5 18 0v14c0 5-18 5-18 0zM41 9c0 5 18 5 18 0" />
);

const restartArrow = (x: number) => <path d={`M${x + 23} 13a6.5 6.5 0 1 0 .5 4M${x + 24} 8.5V13h-4.5`} />;

const LINK = <path d="M36 16h28" />;
const CUT = <path className="is-fault" d="M36 16h3q6 0 6 8M64 16h-3q-6 0-6-8" />;

/** Two machines, of which the left one meets the fault. */
const pair = (left: Look, between: ReactNode, detail?: ReactNode, right: Look = 'on') => (
  <>
    {machine(LEFT, left)}
    {between}
    {machine(RIGHT, right)}
    {detail}
  </>
);

const BOLT = 'M38 4l-7 9.5h4.5L34 20l7-9.5h-4.5z';

const DRAWINGS: Readonly<Record<FaultPicture, ReactNode>> = {
  power: pair('off', LINK),
  powers: (
    <>
      <rect className="is-off" x="2" y="5" width="24" height="22" rx="6" />
      <rect className="is-off" x="38" y="5" width="24" height="22" rx="6" />
      <path d="M26 16h12M62 16h8" />
      <path className="is-dotted" d="M76 16h20" />
    </>
  ),
  'power-on': pair('on', LINK, <path d="M19 9v7M14.5 12a6.5 6.5 0 1 0 9 0" />),
  reboot: pair('on', LINK, restartArrow(LEFT)),
  restart: pair(
    'on',
    LINK,
    <>
      {restartArrow(LEFT)}
      {restartArrow(RIGHT)}
    </>,
  ),
  freeze: pair('frozen', LINK, <path className="is-frost" d="M19 9v14M13 12.5l12 7M25 12.5l-12 7" />),
  panic: pair('off', LINK, <path className="is-inverse" d="M19 9v8M19 22v.5" />),
  standby: pair('aside', LINK, <path className="is-fault" d="M16 11v10M22 11v10" />),
  move: pair('on', <path className="is-fault" d="M41 16h18M54 11l5 5-5 5" />, service(RIGHT, 'running')),
  kill: pair('on', LINK, service(LEFT, 'gone')),
  corosync: pair(
    'on',
    <path className="is-dotted" d="M36 16h28" />,
    <circle className="is-gone" cx="19" cy="16" r="7" />,
  ),
  hang: pair('on', LINK, service(LEFT, 'frozen')),
  link: pair('on', CUT),
  split: pair('on', <path className="is-fault" d="M36 16h5M59 16h5M52 1l-5 10 6 10-5 10" />),
  isolate: pair('on', <path className="is-fault" d="M42 2q9 14 0 28M55 16h9" />),
  'bad-link': pair('on', <path className="is-fault" d="M36 16h3l4-6 5 12 5-12 5 12 3-6h3" />),
  cable: pair('on', <path className="is-fault" d="M64 16h-8M56 11h-7v10h7zM49 13.5h-4M49 18.5h-4" />),
  repair: pair('on', LINK, <circle className="is-running" cx="50" cy="16" r="5" />),
  fence: pair(
    'on',
    LINK,
    <>
      <circle className="is-badge" cx="36" cy="12" r="11" />
      <path className="is-bolt" d={BOLT} />
    </>,
  ),
  bmc: pair(
    'on',
    LINK,
    <>
      <circle className="is-on" cx="36" cy="12" r="11" />
      <path className="is-dead-bolt" d={BOLT} />
      <path className="is-fault" d="M28 4l16 16" />
    </>,
  ),
  disk: pair('on', disk('off')),
  'disk-path': (
    <>
      {machine(LEFT)}
      {CUT}
      <g transform="translate(24)">{disk('on')}</g>
    </>
  ),
  'quorum-device': pair('on', <path d="M36 24h28" />, <path className="is-off" d="M50 2l8 8-8 8-8-8z" />),
  timing: pair('on', <path className="is-fault" d="M50 7a9 9 0 1 0 .01 0M50 11v5l4 2" />),
  command: (
    <>
      <rect className="is-on" x="2" y="3" width="46" height="26" rx="7" />
      <path d="M11 11l6 5-6 5M22 21h9" />
    </>
  ),
  review: (
    <>
      <rect className="is-on" x="2" y="3" width="34" height="26" rx="7" />
      <path d="M9 11h18M9 16h12M9 21h14" />
      <circle className="is-on" cx="39" cy="15" r="9" />
      <path d="M46 22l7 7" />
    </>
  ),
};

/** A fault in miniature. The tile's name says the same in words. */
export function FaultDrawing({ picture }: { picture: FaultPicture }) {
  return (
    <svg className="fault-drawing" data-picture={picture} viewBox="0 0 100 32" aria-hidden="true">
      {DRAWINGS[picture]}
    </svg>
  );
}
