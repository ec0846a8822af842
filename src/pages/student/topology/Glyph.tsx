const PATHS = {
  bolt: 'M7 .5L2 7h3.4L4.6 11.5 10 5H6.4z',
  power: 'M6 1v4.6M3.2 3a4.2 4.2 0 1 0 5.6 0',
  reset: 'M10.2 6.6A4.3 4.3 0 1 1 8.9 2.9M9.4 .7v2.7H6.7',
  envelope: 'M.8 2.4h10.4v7.2H.8zM.8 2.6L6 6.6l5.2-4',
  screen: 'M.8 1.5h10.4v7H.8zM6 8.5V11M3.5 11h5',
  check: 'M2.2 6.3l2.6 2.9 5-6.2',
  cross: 'M2.6 2.6l6.8 6.8M9.4 2.6l-6.8 6.8',
  dash: 'M2.8 6h6.4',
  wave: 'M1.5 6.5q2.2-4.5 4.5-.5t4.5-.5',
  link: 'M5 7l2-2M5.3 3.2l.9-.9a2.4 2.4 0 0 1 3.5 3.5l-.9.9M6.7 8.8l-.9.9a2.4 2.4 0 0 1-3.5-3.5l.9-.9',
  disk: 'M1.5 2.8a4.5 1.8 0 0 1 9 0v6.4a4.5 1.8 0 0 1-9 0zM1.5 2.8a4.5 1.8 0 0 0 9 0',
  ticket: 'M.5 2.5h11v2.2a1.3 1.3 0 0 0 0 2.6v2.2H.5V7.3a1.3 1.3 0 0 0 0-2.6z',
  vents: 'M1 .5v11M6 .5v11M11 .5v11',
  frost:
    'M6 .6v10.8M1.3 3.3l9.4 5.4M1.3 8.7l9.4-5.4M4.6 1.4L6 2.8l1.4-1.4M4.6 10.6L6 9.2l1.4 1.4M1.3 4.9l1.9-.5-.5-1.9M10.7 7.1l-1.9.5.5 1.9M1.3 7.1l1.9.5-.5 1.9M10.7 4.9l-1.9-.5.5-1.9',
  burst:
    'M6 0l1.1 3.3 3.2-1.6-1.5 3.2L12 6 8.7 7.1l1.6 3.2-3.2-1.5L6 12 4.9 8.7l-3.2 1.6 1.5-3.2L0 6l3.3-1.1-1.6-3.2 3.2 1.5z',
  key: 'M3 4a2 2 0 1 0 .01 0zM5 6h6v2M9 6v1.6',
  lock: 'M3.2 5V3.6a2.8 2.8 0 0 1 5.6 0V5h.4a1 1 0 0 1 1 1v4.2a1 1 0 0 1-1 1H2.8a1 1 0 0 1-1-1V6a1 1 0 0 1 1-1zM4.5 5h3V3.6a1.5 1.5 0 0 0-3 0z',
  star: 'M6 .4l1.7 3.6 3.9.5-2.9 2.7.8 3.9L6 9.2l-3.5 1.9.8-3.9L.4 4.5 4.3 4z',
  target: 'M6 1a5 5 0 1 0 .01 0zM6 4.4a1.6 1.6 0 1 0 .01 0z',
  question: 'M6 .8a5.2 5.2 0 1 0 0 10.4a5.2 5.2 0 0 0 0-10.4M4.4 4.7a1.6 1.6 0 1 1 2.4 1.4q-.8.4-.8 1M6 8.8v.1',
  warning: 'M6 1L11.3 10.6H.7zM6 4.6v2.8M6 9v.1',
} as const;

export type GlyphName = keyof typeof PATHS;

/** A small symbol of the topology, in the colour of the surrounding text. */
export function Glyph({ name }: { name: GlyphName }) {
  return (
    <svg className={`glyph glyph-${name}`} viewBox="0 0 12 12" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
