import type { Explainer, Stop } from './schema';

/** The positions of a figure's knob, in order. */
export function stopsOf({ stops, settings, control }: Explainer): readonly Stop[] {
  if (stops) return stops;

  const values = settings.map(({ value }) => value);
  if (control === 'slider') values.sort((a, b) => Number.parseFloat(a) - Number.parseFloat(b));

  return values.map((value) => ({ value, label: value }));
}

/** Whether an explainer is a figure. One whose answer is a command's output is one only if it draws what decides that. */
export const hasPicture = ({ picture, gauge, draws }: Explainer): boolean =>
  picture ?? (draws.length > 0 || (gauge.kind !== 'works' && gauge.kind !== 'prints'));

/** A figure about time draws it as lanes, which are also its time control. */
export const hasLanes = ({ draws }: Explainer): boolean => draws.includes('lanes');
