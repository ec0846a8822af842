import { entryOf } from '../../../../kernel/records';
import type { PlacedService, PlacementView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { chipOf } from '../chips';
import { useDrawing } from '../drawing';
import { ResourceChip } from '../ResourceChip';
import { placementMessages } from './messages';
import { pillBox } from './pills';
import { Turn } from './Turn';

/** The services on their nodes, and the places that they have left. */
export function Services({ placement }: { placement: PlacementView }) {
  return placement.services.map((service) => <Service key={service.id} placement={placement} service={service} />);
}

function Service({ placement, service: { id, left } }: { placement: PlacementView; service: PlacedService }) {
  const t = useMessages(placementMessages);
  const { view, scene, layout } = useDrawing();
  const resource = entryOf(view.resources, id);
  if (!resource) return null;

  const { places, idle, primitive } = resource;
  const isVacated = left !== undefined && !places.some(({ machine }) => machine === left);
  const vacancy = isVacated && pillBox(layout, placement, id, left);
  const label = primitive ?? id;
  const powerOf = (machine: string | undefined) => entryOf(view.machines, machine ?? '')?.power;

  return (
    <>
      {vacancy && (
        <div className="placed" data-power={powerOf(left)} style={vacancy}>
          {idle ? <ResourceChip chip={{ ...chipOf(view, resource, null), label }} /> : <p className="vacancy" />}
          <p className="placed-note">
            {idle && placement.parts.includes('order') && <Turn placement={placement} action="stop" resource={id} />}
            {idle === 'disabled' && t.disabled}
          </p>
        </div>
      )}
      {places.map(({ machine }) => {
        const box = pillBox(layout, placement, id, machine);
        return (
          box && (
            <div
              key={machine}
              className="placed"
              data-side={scene.sides.get(machine)}
              data-power={powerOf(machine)}
              style={box}
            >
              <ResourceChip chip={{ ...chipOf(view, resource, machine), label }} />
              {placement.disabled.includes(id) && <p className="placed-note">{t.disabled}</p>}
            </div>
          )
        );
      })}
    </>
  );
}
