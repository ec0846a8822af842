import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { type Command, currentCommands, findCommands } from './commands';

/** The command palette: finds and runs any action by name. */
export default function Palette({ close }: { close: () => void }) {
  const t = useMessages();
  const dialog = useRef<HTMLDialogElement>(null);
  const [query, setQuery] = useState('');
  const [activeIndex, setActiveIndex] = useState(0);
  const commands = useMemo(() => currentCommands(t), [t]);
  const found = useMemo(() => findCommands(commands, query).slice(0, 60), [commands, query]);

  useEffect(() => dialog.current?.showModal(), []);
  useEffect(() => {
    document.getElementById(`palette-${activeIndex}`)?.scrollIntoView({ block: 'nearest' });
  }, [activeIndex]);

  const run = (command: Command | undefined) => {
    if (!command) return;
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
            key={`${command.group} ${command.label}`}
            id={`palette-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === activeIndex}
            className="palette-item"
            onMouseMove={() => setActiveIndex(index)}
            onClick={() => run(command)}
          >
            <span>{command.label}</span>
            <span className="palette-group">{command.group}</span>
            {command.keys && <kbd>{command.keys}</kbd>}
          </div>
        ))}
      </div>
      {found.length === 0 && <p className="empty">{t.palette.none}</p>}
    </dialog>
  );
}
