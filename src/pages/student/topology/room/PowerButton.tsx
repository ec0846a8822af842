import type { MouseEvent } from 'react';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';

/** Opens a machine's power menu. Where that isn't offered, the machine has air vents in its place. */
export function PowerButton({ machine }: { machine: string }) {
  const label = useMessages().power.label(machine);
  const { powerMenu } = useDrawing().actions;
  if (!powerMenu) return <Glyph name="vents" />;

  const open = ({ currentTarget }: MouseEvent) => {
    const { left, bottom } = currentTarget.getBoundingClientRect();
    powerMenu(machine, { x: left, y: bottom + 2 });
  };
  return (
    <button type="button" className="card-power" aria-label={label} title={label} onClick={open}>
      <Glyph name="power" />
    </button>
  );
}
