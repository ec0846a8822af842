import { useMessages } from '../../../messages';
import { chipsOn, plainId } from '../chips';
import { useDrawing } from '../drawing';
import { ResourceChip } from '../ResourceChip';
import { votingMessages } from '../voting/messages';

/** Under each site, the services that wait for an administrator. They are why a recovery site does nothing. */
export function DisabledServices() {
  const t = useMessages(votingMessages);
  const { view, layout } = useDrawing();
  const disabled = chipsOn(view, null, null).chips.filter(({ state }) => state === 'disabled');

  return [...(layout.grounds ?? [])].map(([site, { left, width }]) => (
    <div key={site} className="site-tray" style={{ ...layout.floor, left, width }}>
      {disabled
        .filter(({ resource }) => resource.site === site)
        .map((chip) => (
          <ResourceChip key={chip.key} chip={{ ...chip, label: t.disabled(plainId(chip.label)) }} />
        ))}
    </div>
  ));
}
