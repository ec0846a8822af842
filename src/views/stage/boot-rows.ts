import { isInEmergency } from '../../machine/units';
import { missingBootMounts } from '../../storage/mount-units';
import type { DiagramContext } from './context';
import { cellsOf, type DiagramRow, type Mark } from './diagram';

/** A machine in emergency mode has power but no network, which explains everything else in its column. */
export function bootRows({ machines, t: { boot: t } }: DiagramContext): DiagramRow[] {
  const stuck = machines.filter((machine) => machine.power === 'running' && isInEmergency(machine));
  if (stuck.length === 0) return [];

  const cells = cellsOf(stuck, (machine) => [
    { id: 'emergency', tone: 'bad', text: t.emergency },
    ...missingBootMounts(machine).map(
      (code): Mark => ({ id: code, tone: 'bad', code, text: t.failedMount, isDiagnostic: true }),
    ),
  ]);
  return [{ id: 'boot', kind: 'domain', depth: 0, label: t.label, notes: [], cells }];
}
