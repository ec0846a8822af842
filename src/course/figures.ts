import type { Explainer, Stop } from './schema';

/** The positions of a figure's knob, in order. */
export function stopsOf({ stops, settings, control }: Explainer): readonly Stop[] {
  if (stops) return stops;

  const values = settings.map(({ value }) => value);
  if (control === 'slider') values.sort((a, b) => Number.parseFloat(a) - Number.parseFloat(b));

  return values.map((value) => ({ value, label: value }));
}

/** Where the answer is only a command's output, the figure shows just that, unless the storage that decides it is drawn. */
export const hasPicture = ({ gauge, draws }: Explainer): boolean =>
  draws.includes('storage') || (gauge.kind !== 'works' && gauge.kind !== 'prints');
