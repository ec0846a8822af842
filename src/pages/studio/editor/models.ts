import { editor, MarkerSeverity, Uri } from 'monaco-editor/editor';
import type { LabFiles } from '../../../lab/format/files';
import { LIMITS } from '../../../lab/format/limits';
import type { Problem } from '../../../lab/format/problem';
import type { Translated } from '../../../lab/format/schema';
import { change, useDraft } from '../drafts/draft';
import { fileOf, rangeIn } from './monaco';
import { languageAt, wordsOf } from './place';

/** Colours within lab.yaml follow typing after so long: they take a parse of the whole file. */
const COLOURING_MS = 120;

/** A file as Monaco has it, with its own undo; what is typed there goes to the draft. */
export function modelOf(file: string): editor.ITextModel {
  const address = Uri.file(file);
  const known = editor.getModel(address);
  if (known) return known;
  const { files, opening } = useDraft.getState();
  const model = editor.createModel(files[file] ?? '', undefined, address);
  model.setEOL(editor.EndOfLineSequence.LF);
  model.onDidChangeContent(() => {
    const draft = useDraft.getState();
    if (draft.opening === opening && model.getValue() !== draft.files[file]) change({ [file]: model.getValue() });
  });
  if (file === 'lab.yaml') colourWithin(model);
  return model;
}

/** What the studio itself writes is an edit like any other, and can be undone. */
export function followFiles(files: LabFiles, before: LabFiles): void {
  for (const model of editor.getModels()) {
    const text = files[fileOf(model)];
    if (text === before[fileOf(model)] || text === model.getValue()) continue;
    if (text === undefined) model.dispose();
    else {
      model.pushStackElement();
      model.pushEditOperations(null, [{ range: model.getFullModelRange(), text }], () => null);
      model.pushStackElement();
    }
  }
}

export function markProblems(model: editor.ITextModel, problems: readonly Problem[], language: keyof Translated): void {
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

/** Which values are CEL or shell only the YAML parser can tell, whether they are plain, quoted, blocks or within braces. */
function colourWithin(model: editor.ITextModel): void {
  let shown: string[] = [];
  let timer: number | undefined;
  const colour = () => {
    if (!model.isDisposed()) shown = model.deltaDecorations(shown, [...embedded(model)]);
  };
  model.onDidChangeContent(() => {
    clearTimeout(timer);
    timer = window.setTimeout(colour, COLOURING_MS);
  });
  colour();
}

function* embedded(model: editor.ITextModel): Generator<editor.IModelDeltaDecoration> {
  const source = model.getValue();
  for (const { path, isKey, from, to } of wordsOf(source)) {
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
