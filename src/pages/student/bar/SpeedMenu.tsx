import type { Speed } from '../../../engine/view';
import { useMessages } from '../../messages';
import { MenuButton } from '../../shared/ui/MenuButton';

const SPEEDS: readonly Speed[] = [0.25, 1, 10, 60];

interface Props {
  readonly speed: Speed;
  readonly choose: (speed: Speed) => void;
  /** Adds the item *Next event*, where there is no button for it. */
  readonly step?: () => void;
}

export function SpeedMenu({ speed: current, choose, step }: Props) {
  const t = useMessages().clock;
  const items = () => [
    ...SPEEDS.map((speed) => ({ label: t.times(speed), checked: speed === current, run: () => choose(speed) })),
    ...(step ? [{ label: t.step, run: step }] : []),
  ];
  return (
    <MenuButton label={`${t.speed}: ${current}×`} title={t.speed} items={items}>
      <span className="clock-speed">{current}×</span>
    </MenuButton>
  );
}
