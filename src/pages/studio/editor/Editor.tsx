import { editor } from 'monaco-editor/editor';
import { useEffect, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { followFiles, markProblems, modelOf } from './models';

const OPTIONS: editor.IStandaloneEditorConstructionOptions = {
  model: null,
  automaticLayout: true,
  fixedOverflowWidgets: true,
  fontFamily: '"Quorate Mono", monospace',
  minimap: { enabled: false },
  lineNumbersMinChars: 3,
  scrollBeyondLastLine: false,
  wordWrap: 'on',
  wrappingIndent: 'indent',
  tabSize: 2,
  detectIndentation: false,
  // To YAML's grammar nearly everything is a string.
  quickSuggestions: { other: 'on', strings: 'on', comments: 'off' },
  wordBasedSuggestions: 'off',
  suggest: { snippetsPreventQuickSuggestions: false },
};

/** Monaco, for as long as one draft is open. `file` null: what is shown is no text. */
export default function Editor({ file }: { file: string | null }) {
  const words = useMessages(studioMessages);
  const { language, fontSize } = useSettings();
  const shown = useDraft((draft) => draft.shown);
  const problems = useChecks((checks) => checks.problems);
  const element = useRef<HTMLDivElement>(null);
  const places = useRef(new Map<string, editor.ICodeEditorViewState | null>());
  const [view, setView] = useState<editor.IStandaloneCodeEditor | null>(null);

  useEffect(() => {
    const made = editor.create(element.current as HTMLElement, OPTIONS);
    const stop = useDraft.subscribe(
      (now, before) => now.opening === before.opening && followFiles(now.files, before.files),
    );
    setView(made);
    return () => {
      stop();
      made.dispose();
      for (const model of editor.getModels()) model.dispose();
    };
  }, []);

  useEffect(() => {
    if (!view || file === null) return;
    view.setModel(modelOf(file));
    // In a script Enter ends the line: `n` in a here-document isn't the beginning of `node1#`.
    view.updateOptions({ acceptSuggestionOnEnter: file.endsWith('.sh') ? 'off' : 'smart' });
    view.restoreViewState(places.current.get(file) ?? null);
    return () => void places.current.set(file, view.saveViewState());
  }, [view, file]);

  useEffect(
    () => view?.updateOptions({ fontSize, ariaLabel: words.editor(file ?? '') }),
    [view, fontSize, words, file],
  );

  useEffect(() => {
    if (view && file !== null) markProblems(modelOf(file), problems, language);
  }, [view, file, problems, language]);

  useEffect(() => {
    if (!view || shown.line === undefined) return;
    view.setPosition({ lineNumber: shown.line, column: shown.column ?? 1 });
    view.revealLineInCenterIfOutsideViewport(shown.line);
    view.focus();
  }, [view, shown]);

  return <div className="editor" ref={element} />;
}
