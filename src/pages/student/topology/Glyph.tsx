const PATHS = {
  bolt: 'M7 .5L2 7h3.4L4.6 11.5 10 5H6.4z',
  power: 'M6 1v4.6M3.2 3a4.2 4.2 0 1 0 5.6 0',
  check: 'M2.2 6.3l2.6 2.9 5-6.2',
  cross: 'M2.6 2.6l6.8 6.8M9.4 2.6l-6.8 6.8',
  dash: 'M2.8 6h6.4',
  wave: 'M1.5 6.5q2.2-4.5 4.5-.5t4.5-.5',
  link: 'M5 7l2-2M5.3 3.2l.9-.9a2.4 2.4 0 0 1 3.5 3.5l-.9.9M6.7 8.8l-.9.9a2.4 2.4 0 0 1-3.5-3.5l.9-.9',
  disk: 'M1.5 2.8a4.5 1.8 0 0 1 9 0v6.4a4.5 1.8 0 0 1-9 0zM1.5 2.8a4.5 1.8 0 0 0 9 0',
  ticket: 'M.5 2.5h11v2.2a1.3 1.3 0 0 0 0 2.6v2.2H.5V7.3a1.3 1.3 0 0 0 0-2.6z',
  client: 'M2 2h8v6H2zM.5 10.3h11',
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
