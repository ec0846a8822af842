/**
 * Chooses the node that executes a fencing: preferably one that has verified the device, then any other, and the target
 * itself last.
 */
import type { FencingAction, FencingRequest, OfferedDevice } from '../../world/fencing';
import type { Millis } from '../../world/time';

type Offer = FencingRequest['answers'][number];

/**
 * The action currently being executed. It differs from the requested one while a reboot is remapped to `off` and `on`.
 */
export function currentAction({ phase, action }: FencingRequest): FencingAction {
  return phase === 'asked' ? action : phase;
}

/** Inserts a peer's query reply into a list sorted by descending device count. The newest reply wins a tie. */
export function insertOffer(offers: readonly Offer[], made: Offer): Offer[] {
  const at = offers.findIndex((offer) => offer.devices.length <= made.devices.length);
  return at < 0 ? [...offers, made] : offers.toSpliced(at, 0, made);
}

function usable(request: FencingRequest, offer: Offer, device: string | null): OfferedDevice[] {
  if (device === null) return request.tried.includes(offer.machine) ? [] : offer.devices;
  if (request.tried.includes(`${offer.machine} ${device}`)) return [];
  return offer.devices.filter((each) => each.id === device);
}

/**
 * Chooses the peer to execute the next step with the given device, or with any device (null). Returns undefined if no
 * peer can, or if more query replies must be awaited.
 */
export function choosePeer(
  request: FencingRequest,
  device: string | null,
  targetMachine: string | undefined,
): Offer | undefined {
  const others = request.answers.filter((offer) => offer.machine !== targetMachine);
  const known = others.find((offer) => usable(request, offer, device).some((each) => each.verified));
  if (known || request.awaited.length > 0) return known;
  const other = others.find((offer) => usable(request, offer, device).length > 0);
  if (other || request.phase === 'on') return other;
  return request.answers.find((offer) => offer.machine === targetMachine && usable(request, offer, device).length > 0);
}

/** The total timeout for a peer's devices, including their delays. */
export function peerTimeout(request: FencingRequest, offer: Offer, device: string | null): Millis {
  const action = currentAction(request);
  const devices = device === null ? offer.devices : offer.devices.filter((each) => each.id === device);
  const times = devices.map(({ timeoutMs, delayMs }) => {
    const delay = request.delayMs === null ? 0 : delayMs;
    return (timeoutMs[action] ?? request.timeoutMs) + delay;
  });
  return times.reduce((sum, time) => sum + time, 0) || request.timeoutMs;
}
