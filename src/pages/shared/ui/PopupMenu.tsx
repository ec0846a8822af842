import { type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { entryOf } from '../../../kernel/records';
import { rememberFocus } from './return-focus';

export interface MenuItem {
  readonly label: string;
  readonly run: () => void;
  readonly disabled?: boolean;
  /** Shown on the right, for example a shortcut. */
  readonly note?: string;
  /** Makes the item a radio item and says whether it is selected. */
  readonly checked?: boolean;
  readonly icon?: ReactNode;
  /** Starts a new group with this heading. */
  readonly heading?: string;
  readonly danger?: boolean;
}

/** A menu at a fixed position. Arrow keys move through it. A choice or Escape closes it and gives the focus back. */
export function PopupMenu(props: {
  at: { x: number; y: number };
  items: readonly MenuItem[];
  close: () => void;
  label?: string;
}) {
  const menu = useRef<HTMLDivElement>(null);
  const { close } = props;
  const [returnFocus] = useState(rememberFocus);

  // This comes first, so that `close` and the chosen item can move the focus on.
  const leave = () => {
    returnFocus();
    close();
  };

  useLayoutEffect(() => {
    const element = menu.current;
    if (!element) return;
    const { width, height } = element.getBoundingClientRect();
    element.style.left = `${Math.max(4, Math.min(props.at.x, innerWidth - width - 8))}px`;
    element.style.top = `${Math.max(4, Math.min(props.at.y, innerHeight - height - 8))}px`;
    element.querySelector<HTMLElement>('button:not(:disabled)')?.focus();
  }, [props.at]);
  useEffect(() => {
    const closeIfOutside = (event: Event) => {
      if (!menu.current?.contains(event.target as Node)) close();
    };
    document.addEventListener('pointerdown', closeIfOutside, true);
    return () => document.removeEventListener('pointerdown', closeIfOutside, true);
  }, [close]);
  return createPortal(
    <div
      className="menu"
      role="menu"
      ref={menu}
      aria-label={props.label}
      tabIndex={-1}
      onKeyDown={(e) => handleMenuKey(e, leave)}
    >
      {props.items.map((item) => (
        <MenuEntry key={`${item.heading ?? ''}${item.label} ${item.checked === undefined}`} item={item} close={leave} />
      ))}
    </div>,
    document.body,
  );
}

function MenuEntry({ item, close }: { item: MenuItem; close: () => void }) {
  return (
    <>
      {item.heading !== undefined && (
        <div className="menu-heading" role="presentation">
          {item.heading}
        </div>
      )}
      <button
        type="button"
        {...(item.checked === undefined
          ? { role: 'menuitem' }
          : { role: 'menuitemradio', 'aria-checked': item.checked })}
        disabled={item.disabled}
        className={item.danger ? 'menu-item danger' : 'menu-item'}
        onClick={() => {
          close();
          item.run();
        }}
      >
        <span className="menu-check" aria-hidden="true">
          {item.checked ? '✓' : item.icon}
        </span>
        <span className="menu-label">{item.label}</span>
        {item.note !== undefined && <span className="menu-note">{item.note}</span>}
      </button>
    </>
  );
}

function handleMenuKey(event: KeyboardEvent<HTMLDivElement>, close: () => void): void {
  if (event.key === 'Escape' || event.key === 'Tab') {
    event.preventDefault();
    event.stopPropagation();
    close();
    return;
  }
  const steps: Record<string, number> = {
    ArrowDown: 1,
    ArrowUp: -1,
    Home: Number.NEGATIVE_INFINITY,
    End: Number.POSITIVE_INFINITY,
  };
  const step = entryOf(steps, event.key);
  if (step === undefined) return;
  event.preventDefault();
  const buttons = [...event.currentTarget.querySelectorAll<HTMLButtonElement>('button:not(:disabled)')];
  const at = buttons.indexOf(document.activeElement as HTMLButtonElement);
  const to = Number.isFinite(step) ? (at + step + buttons.length) % buttons.length : step < 0 ? 0 : buttons.length - 1;
  buttons[to]?.focus();
}
