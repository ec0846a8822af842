import { useEffect, useState } from 'react';

/** Whether the user is pointing at an element. Someone who types has only left the pointer there. */
export function useWatched() {
  const [isWatched, setWatched] = useState(false);

  useEffect(() => {
    if (!isWatched) return;

    const stop = () => setWatched(false);
    // The terminal lets no key bubble up.
    addEventListener('keydown', stop, true);
    return () => removeEventListener('keydown', stop, true);
  }, [isWatched]);

  const handlers = { onPointerMove: () => setWatched(true), onPointerLeave: () => setWatched(false) };
  return [isWatched, handlers] as const;
}
