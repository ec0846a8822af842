import { editor } from 'monaco-editor/editor';
import { useEffect, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { markProblems, modelOf, syncModels } from './models';

const OPTIONS: editor.IStandaloneEditorConstructionOptions = {
  model: null,
  automaticLayout: true,
  fixedOverflowWidgets: true,
  fontFamily: '"Quorate Mono", "Quorate Mono Hangul", monospace',
  minimap: { enabled: false },
  lineNumbersMinChars: 3,
  scrollBeyondLastLine: false,
  wordWrap: 'on',
  wrappingIndent: 'indent',
  tabSize: 2,
  detectIndentation: false,
  // The YAML grammar treats almost everything as a string, so suggest inside strings too.
  quickSuggestions: { other: 'on', strings: 'on', comments: 'off' },
  wordBasedSuggestions: 'off',
  suggest: { snippetsPreventQuickSuggestions: false },
};

/** The Monaco editor of one draft. `file` is null while a binary file is selected. */
export default function Editor({ file }: { file: string | null }) {
  const t = useMessages(studioMessages);
  const { language, fontSize } = useSettings();
  const shown = useDraft((draft) => draft.shown);
  const problems = useChecks((checks) => checks.problems);
  const element = useRef<HTMLDivElement>(null);
  const viewStates = useRef(new Map<string, editor.ICodeEditorViewState | null>());
  const [view, setView] = useState<editor.IStandaloneCodeEditor | null>(null);

  useEffect(() => {
    const instance = editor.create(element.current as HTMLElement, OPTIONS);
    const stop = useDraft.subscribe(
      (now, before) => now.generation === before.generation && syncModels(now.files, before.files),
    );
    setView(instance);
    return () => {
      stop();
      instance.dispose();
      for (const model of editor.getModels()) model.dispose();
    };
  }, []);

  useEffect(() => {
    if (!view || file === null) return;
    view.setModel(modelOf(file));
    // In scripts Enter must not accept a suggestion: an `n` in a here-document would become `node1#`.
    view.updateOptions({ acceptSuggestionOnEnter: file.endsWith('.sh') ? 'off' : 'smart' });
    view.restoreViewState(viewStates.current.get(file) ?? null);
    return () => void viewStates.current.set(file, view.saveViewState());
  }, [view, file]);

  useEffect(() => view?.updateOptions({ fontSize, ariaLabel: t.editor(file ?? '') }), [view, fontSize, t, file]);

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
