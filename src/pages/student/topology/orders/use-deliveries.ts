import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { AttemptView } from '../../../../views/orders/order-view';

const DELIVERY_MS = 800;
/** Orders that come faster than this are not followed: the clock is running ahead, and nobody could watch them. */
const INTERVAL_MS_MIN = 900;
const AT_ONCE_MAX = 3;

/** Lets an order's tiles travel from the client to the node that took it, and on to each disk that has it. */
function deliver(shelf: HTMLElement, { order, server }: AttemptView): void {
  const room = shelf.parentElement;
  const node = server && room?.querySelector(`[data-machine="${CSS.escape(server)}"]`);
  if (!node || order === undefined) return;

  const client = room?.querySelector('.client .laptop') ?? node;
  for (const tile of shelf.querySelectorAll<HTMLElement>(`[data-order="${CSS.escape(order)}"]`)) {
    const home = tile.getBoundingClientRect();
    if (home.height === 0) continue;

    const zoom = home.height / tile.offsetHeight;
    const over = (element: Element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const x = left + (width - home.width) / 2 - home.left;
      const y = top + (height - home.height) / 2 - home.top;
      return { transform: `translate(${x / zoom}px, ${y / zoom}px) scale(1.25)`, easing: 'ease-in-out' };
    };

    // On its way it must not catch a click that is meant for a machine.
    tile.style.pointerEvents = 'none';
    const flight = tile.animate(
      [over(client), { ...over(node), offset: 0.4 }, { ...over(node), offset: 0.55 }, { transform: 'none' }],
      DELIVERY_MS,
    );
    flight.onfinish = () => tile.style.removeProperty('pointer-events');
  }
}

/** Animates new orders. Only transforms change, so no script runs and nothing is laid out while they travel. */
export function useDeliveries(shelf: RefObject<HTMLElement | null>, attempts: readonly AttemptView[]): void {
  const seen = useRef(attempts);
  const deliveredAt = useRef(new Map<string | null, number>());

  useLayoutEffect(() => {
    const before = seen.current;
    seen.current = attempts;
    const isRewound = (attempts.at(-1)?.id ?? 0) < (before.at(-1)?.id ?? 0);
    if (!shelf.current || isRewound || matchMedia('(prefers-reduced-motion: reduce)').matches) return;

    const fresh = attempts.filter(
      ({ id, outcome }) => outcome === 'confirmed' && before.find((each) => each.id === id)?.outcome !== outcome,
    );
    if (fresh.length > AT_ONCE_MAX) return;

    const now = performance.now();
    for (const attempt of fresh) {
      if (now - (deliveredAt.current.get(attempt.server) ?? 0) >= INTERVAL_MS_MIN) deliver(shelf.current, attempt);
      deliveredAt.current.set(attempt.server, now);
    }
  }, [shelf, attempts]);
}
