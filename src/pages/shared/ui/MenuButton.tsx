import { lazy, type ReactNode, Suspense, useRef, useState } from 'react';
import type { MenuItem } from './PopupMenu';

const PopupMenu = lazy(async () => ({ default: (await import('./PopupMenu')).PopupMenu }));

export const underHeading = (heading: string, items: readonly MenuItem[]): MenuItem[] =>
  items.map((item, at) => (at === 0 ? { ...item, heading } : item));

/** A button that opens a menu below itself. */
export function MenuButton(props: {
  label: string;
  items: () => readonly MenuItem[];
  children?: ReactNode;
  className?: string;
  title?: string;
}) {
  const button = useRef<HTMLButtonElement>(null);
  const [at, setAt] = useState<{ x: number; y: number } | null>(null);
  const open = () => {
    const box = button.current?.getBoundingClientRect();
    if (box) setAt({ x: box.left, y: box.bottom + 4 });
  };
  const close = () => {
    setAt(null);
    button.current?.focus();
  };
  return (
    <>
      <button
        type="button"
        ref={button}
        className={props.className ?? 'bar-button'}
        aria-haspopup="menu"
        aria-expanded={at !== null}
        aria-label={props.children ? props.label : undefined}
        title={props.title}
        onClick={() => (at ? setAt(null) : open())}
      >
        {props.children ?? props.label}
      </button>
      <Suspense>{at && <PopupMenu at={at} items={props.items()} close={close} label={props.label} />}</Suspense>
    </>
  );
}
