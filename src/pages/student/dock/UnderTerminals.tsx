import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { create } from 'zustand';
import './under-terminals.css';

/** It outlives any layout, so that what it shows keeps its state when the window is resized. */
const contents = document.createElement('div');
contents.className = 'under-terminals';

const useHasPlace = create<boolean>()(() => false);

/** Shows a card, a hint or a finding under the terminals. On a page without that place, it stays where it is written. */
export function UnderTerminals({ children }: { children: ReactNode }) {
  return useHasPlace() ? createPortal(children, contents) : children;
}

/** Where a layout shows them. It takes no room while there are none. */
export function UnderTerminalsPlace() {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    place.current?.append(contents);
    useHasPlace.setState(true);
    return () => useHasPlace.setState(false);
  }, []);
  return <div className="under-terminals-place" ref={place} />;
}
