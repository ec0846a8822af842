import type { FencerMessage, OfferedDevice } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { mapFencers } from './fencers';
import { mapList, withFields } from './systems';

/** An offered device as releases up to 0.13 stored it. */
interface OldDevice {
  id: string;
  verified: boolean;
  required: boolean;
  timeoutMs: Record<string, Millis>;
  delayMs: Millis;
}

/** Gives a configuration to each offered device: in the coordinators' requests, and in the offers that are on their way. */
export function migrateFencingOffers(world: World): World {
  const queue = mapList(world.queue, (event) =>
    event.type === 'fencer.message'
      ? withFields(event, { payload: inEnvelope(event.payload as { message: FencerMessage }) })
      : event,
  );
  return mapFencers(withFields(world, { queue }), (fencer) =>
    withFields(fencer, {
      requests: mapList(fencer.requests, (request) =>
        withFields(request, { offers: mapList(request.offers, inOffer) }),
      ),
      outbox: mapList(fencer.outbox, inEnvelope),
    }),
  );
}

function inEnvelope<E extends { message: FencerMessage }>(envelope: E): E {
  if (envelope.message.kind !== 'offer') return envelope;
  return withFields<{ message: FencerMessage }>(envelope, { message: inOffer(envelope.message) }) as E;
}

function inOffer<O extends { devices: OfferedDevice[] }>(offer: O): O {
  return withFields<{ devices: OfferedDevice[] }>(offer, { devices: mapList(offer.devices, converted) }) as O;
}

/**
 * The node that offered the device may be off by now, so the configuration is made up to give the same limits. It only
 * serves the coordinator: the node that executes a step uses its own.
 */
function converted(device: OfferedDevice | OldDevice): OfferedDevice {
  if ('configuration' in device) return device;

  const parameters: Record<string, string> = { pcmk_delay_max: `${device.delayMs}ms` };
  for (const [action, ms] of Object.entries(device.timeoutMs)) parameters[`pcmk_${action}_timeout`] = `${ms}ms`;
  const configuration = { agent: 'unknown', parameters, unfencing: device.required };
  return { id: device.id, configuration, hasResponded: device.verified };
}
