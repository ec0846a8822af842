import { editor, MarkerSeverity, Uri } from 'monaco-editor/editor';
import { entryOf } from '../../../kernel/records';
import type { LabFiles } from '../../../lab/format/files';
import { LIMITS } from '../../../lab/format/limits';
import type { Problem } from '../../../lab/format/problem';
import type { Language } from '../../../text/translated';
import { updateFiles, useDraft } from '../drafts/draft';
import { fileOf, rangeIn } from './monaco';
import { languageAt, scalarsOf } from './yaml-cursor';

/** Debounce for highlighting embedded code in lab.yaml, which needs a parse of the whole file. */
const HIGHLIGHT_DEBOUNCE_MS = 120;

/** Returns a file's Monaco model, creating it on first use. Edits to the model update the draft. */
export function modelOf(file: string): editor.ITextModel {
  const uri = Uri.file(file);
  const existing = editor.getModel(uri);
  if (existing) return existing;
  const { files, generation } = useDraft.getState();
  const model = editor.createModel(entryOf(files, file) ?? '', undefined, uri);
  model.setEOL(editor.EndOfLineSequence.LF);
  model.onDidChangeContent(() => {
    const draft = useDraft.getState();
    if (draft.generation === generation && model.getValue() !== entryOf(draft.files, file))
      updateFiles({ [file]: model.getValue() });
  });
  if (file === 'lab.yaml') highlightEmbedded(model);
  return model;
}

/** Applies the studio's own changes to the models as edits, so that they can be undone. */
export function syncModels(files: LabFiles, before: LabFiles): void {
  for (const model of editor.getModels()) {
    const text = entryOf(files, fileOf(model));
    if (text === entryOf(before, fileOf(model)) || text === model.getValue()) continue;
    if (text === undefined) model.dispose();
    else {
      model.pushStackElement();
      model.pushEditOperations(null, [{ range: model.getFullModelRange(), text }], () => null);
      model.pushStackElement();
    }
  }
}

export function markProblems(model: editor.ITextModel, problems: readonly Problem[], language: Language): void {
  const markers = problems
    .filter(({ file }) => file === fileOf(model))
    .map(({ line, column, message, cure }) => {
      const { lineNumber } = model.validatePosition({ lineNumber: line, column: 1 });
      return {
        severity: MarkerSeverity.Error,
        message: `${message[language]}\n${cure[language]}`,
        startLineNumber: lineNumber,
        startColumn: column ?? model.getLineFirstNonWhitespaceColumn(lineNumber),
        endLineNumber: lineNumber,
        endColumn: model.getLineMaxColumn(lineNumber),
      };
    });
  editor.setModelMarkers(model, 'lab', markers);
}

/**
 * Highlights CEL and shell inside lab.yaml. Only a YAML parser can find those values in every scalar and flow style.
 */
function highlightEmbedded(model: editor.ITextModel): void {
  let shown: string[] = [];
  let timer: number | undefined;
  const highlight = () => {
    if (!model.isDisposed()) shown = model.deltaDecorations(shown, [...embedded(model)]);
  };
  model.onDidChangeContent(() => {
    clearTimeout(timer);
    timer = window.setTimeout(highlight, HIGHLIGHT_DEBOUNCE_MS);
  });
  highlight();
}

function* embedded(model: editor.ITextModel): Generator<editor.IModelDeltaDecoration> {
  const source = model.getValue();
  for (const { path, isKey, from, to } of scalarsOf(source)) {
    const language = isKey ? null : languageAt(path);
    if (language === null || to - from > LIMITS.expression) continue;
    const text = source.slice(from, to);
    const tokens = editor.tokenize(text, language);
    let start = from;
    for (const [row, { length }] of text.split('\n').entries()) {
      const line = tokens[row] ?? [];
      for (const [index, { offset, type }] of line.entries()) {
        const range = rangeIn(model, start + offset, start + (line[index + 1]?.offset ?? length));
        yield { range, options: { inlineClassName: `token token-${type.split('.')[0]}` } };
      }
      start += length + 1;
    }
  }
}
