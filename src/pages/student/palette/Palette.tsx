import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import type { SearchItem } from './search';
import { useResults } from './use-results';
import './command-palette.css';

interface Props {
  readonly close: () => void;
  readonly openKeys: () => void;
}

/** The search dialog: finds topics, labs, shell commands and the page's actions. */
export default function Palette({ close, openKeys }: Props) {
  const t = useMessages();
  const dialog = useRef<HTMLDialogElement>(null);
  const [query, setQuery] = useState('');
  const [activeIndex, setActiveIndex] = useState(0);
  const translate = useTranslate();
  const { results: found, isComplete } = useResults(query, openKeys);

  useEffect(() => dialog.current?.showModal(), []);
  useEffect(() => {
    document.getElementById(`palette-${activeIndex}`)?.scrollIntoView({ block: 'nearest' });
  }, [activeIndex]);

  const run = (command: SearchItem | undefined) => {
    if (!command) return;
    // Closing it first returns the focus to where it was.
    dialog.current?.close();
    close();
    command.run();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Enter') run(found[activeIndex]);
    else if (event.key === 'ArrowDown') setActiveIndex((activeIndex + 1) % Math.max(1, found.length));
    else if (event.key === 'ArrowUp') setActiveIndex((activeIndex + found.length - 1) % Math.max(1, found.length));
    else return;
    event.preventDefault();
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes it, which the browser reports as cancel
    <dialog
      ref={dialog}
      className="palette"
      aria-label={t.palette.open}
      onCancel={close}
      onClick={(event) => event.target === dialog.current && close()}
    >
      <input
        type="text"
        role="combobox"
        aria-expanded="true"
        aria-controls="palette-list"
        aria-activedescendant={found.length > 0 ? `palette-${activeIndex}` : undefined}
        aria-label={t.palette.open}
        placeholder={t.palette.placeholder}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value);
          setActiveIndex(0);
        }}
        onKeyDown={onKeyDown}
      />
      <div id="palette-list" role="listbox" aria-label={t.palette.open} className="palette-list">
        {found.map((command, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the text field has the keys
          <div
            key={`${command.group.en} ${command.title.en} ${command.keywords?.[0]}`}
            id={`palette-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === activeIndex}
            className="palette-item"
            onMouseMove={() => setActiveIndex(index)}
            onClick={() => run(command)}
          >
            <span>
              {translate(command.title)}
              {command.detail && <span className="palette-detail">{translate(command.detail)}</span>}
            </span>
            <span className="palette-group">{translate(command.group)}</span>
            {command.keys && <kbd>{command.keys}</kbd>}
          </div>
        ))}
      </div>
      {found.length === 0 && (
        <p className="empty" role="status">
          {isComplete ? t.palette.none : t.palette.loading}
        </p>
      )}
    </dialog>
  );
}
