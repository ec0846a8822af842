import { type ISearchResultChangeEvent, SearchAddon } from '@xterm/addon-search';
import type { Terminal } from '@xterm/xterm';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { Icon } from '../ui/icons';
import { searchMessages } from './messages';
import './search-bar.css';

const decorations = {
  matchBackground: '#4a4420',
  matchOverviewRuler: '#4a4420',
  activeMatchBackground: '#8a5a00',
  activeMatchBorder: '#ffd166',
  activeMatchColorOverviewRuler: '#ffd166',
};
/** The addon counts no further. */
const MATCHES_MAX = 1_000;

interface Props {
  readonly xterm: Terminal;
  /** Changes whenever the user asks for the search, which then takes the focus. */
  readonly request: number;
  readonly close: () => void;
}

/** Searches a terminal's scrollback, from the newest line upwards. */
export function SearchBar({ xterm, request, close }: Props) {
  const t = useMessages(searchMessages);
  const field = useRef<HTMLInputElement>(null);
  const addon = useRef<SearchAddon>(null);
  const [text, setText] = useState('');
  const [found, setFound] = useState<ISearchResultChangeEvent>({ resultIndex: -1, resultCount: 0 });

  useEffect(() => {
    const search = new SearchAddon({ highlightLimit: MATCHES_MAX });
    xterm.loadAddon(search);
    search.onDidChangeResults(setFound);
    addon.current = search;
    return () => {
      search.dispose();
      // Ctrl+C would copy the match instead of interrupting.
      xterm.clearSelection();
    };
  }, [xterm]);

  useEffect(() => {
    if (request === 0) return;
    field.current?.focus();
    field.current?.select();
  }, [request]);

  const older = () => addon.current?.findPrevious(text, { decorations });
  const newer = () => addon.current?.findNext(text, { decorations });
  const edit = (value: string) => {
    setText(value);
    addon.current?.findPrevious(value, { decorations });
  };
  const step = ({ key, shiftKey, nativeEvent }: KeyboardEvent) => {
    if (key === 'Enter' && !nativeEvent.isComposing) (shiftKey ? newer : older)();
  };

  const { resultIndex, resultCount } = found;
  const position = resultIndex < 0 ? t.many(resultCount) : t.position(resultIndex + 1, resultCount);
  const button = (label: string, path: string, run: () => void) => (
    <button type="button" className="bar-button" aria-label={label} title={label} onClick={run}>
      <Icon>
        <path d={path} />
      </Icon>
    </button>
  );

  return (
    <search
      className="terminal-search"
      aria-label={t.title}
      onKeyDown={({ key }) => key === 'Escape' && close()}
      onContextMenu={(event) => event.stopPropagation()}
    >
      <input
        ref={field}
        aria-label={t.title}
        placeholder={t.title}
        autoCapitalize="off"
        spellCheck={false}
        value={text}
        onChange={({ target }) => edit(target.value)}
        onKeyDown={step}
      />
      <span role="status">{text !== '' && (resultCount === 0 ? t.none : position)}</span>
      {button(t.older, 'M3.5 10L8 5.5 12.5 10', older)}
      {button(t.newer, 'M3.5 6L8 10.5 12.5 6', newer)}
      {button(t.close, 'M3.5 3.5l9 9M12.5 3.5l-9 9', close)}
    </search>
  );
}
