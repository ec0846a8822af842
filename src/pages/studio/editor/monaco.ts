// Only what the studio uses: the package's own entry brings eighty languages and a TypeScript compiler.
import 'monaco-editor/editor/contrib/suggest/browser/suggestController';
import 'monaco-editor/features/bracketMatching/register';
import 'monaco-editor/features/codicon/register';
import 'monaco-editor/features/comment/register';
import 'monaco-editor/features/find/register';
import 'monaco-editor/features/folding/register';
import 'monaco-editor/features/gotoError/register';
import 'monaco-editor/features/hover/register';
import 'monaco-editor/features/linesOperations/register';
import 'monaco-editor/features/multicursor/register';
import 'monaco-editor/features/toggleTabFocusMode/register';
import 'monaco-editor/features/wordOperations/register';
import 'monaco-editor/languages/definitions/markdown/register';
import 'monaco-editor/languages/definitions/yaml/register';
import { editor, languages, Range } from 'monaco-editor/editor';
import EditorWorker from 'monaco-editor/editor/editor.worker?worker';
import { useSettings } from '../../shared/state/settings';
import { bench } from '../world';
import { complete, explain, type Knowledge } from './completion';
import { CEL, SHELL } from './grammars';

self.MonacoEnvironment = { getWorker: () => new EditorWorker() };

languages.register({ id: 'cel' });
languages.setMonarchTokensProvider('cel', CEL);
languages.register({ id: 'shell', extensions: ['.sh'], aliases: ['sh', 'bash', 'console'] });
languages.setMonarchTokensProvider('shell', SHELL);
languages.setLanguageConfiguration('shell', { comments: { lineComment: '#' } });

export const rangeIn = (model: editor.ITextModel, from: number, to: number): Range =>
  Range.fromPositions(model.getPositionAt(from), model.getPositionAt(to));

export const fileOf = (model: editor.ITextModel): string => model.uri.path.slice(1);

async function knowledge(): Promise<Knowledge> {
  return { ...(await bench.vocabulary(useSettings.getState().language)), evaluate: bench.evaluate };
}

languages.registerCompletionItemProvider(['yaml', 'shell', 'markdown'], {
  triggerCharacters: ['.', "'", '{'],
  async provideCompletionItems(model, position) {
    const offset = model.getOffsetAt(position);
    const offers = await complete(fileOf(model), model.getValue(), offset, await knowledge());
    const suggestions = offers.map(({ label, kind, insert = label, replaces, detail, about, goesOn }, index) => ({
      label,
      detail,
      documentation: about,
      kind: languages.CompletionItemKind[kind],
      insertText: insert,
      insertTextRules: insert === label ? undefined : languages.CompletionItemInsertTextRule.InsertAsSnippet,
      filterText: insert.startsWith('[') ? `.${label}` : label,
      sortText: String(index).padStart(4, '0'),
      range: rangeIn(model, offset - replaces, offset),
      command: goesOn ? { id: 'editor.action.triggerSuggest', title: '' } : undefined,
    }));
    return { suggestions };
  },
});

languages.registerHoverProvider('yaml', {
  async provideHover(model, position) {
    if (fileOf(model) !== 'lab.yaml') return null;
    const told = await explain(model.getValue(), model.getOffsetAt(position), await knowledge());
    return told === null ? null : { contents: [{ value: told }] };
  },
});

/** Tokens by the page's colours, which keep their contrast in both themes. */
const COLOURS = {
  '': 'ink',
  comment: 'ink-soft',
  type: 'accent',
  function: 'accent',
  keyword: 'violet',
  prompt: 'violet',
  string: 'good',
  'string.yaml': 'ink',
  number: 'warn',
  variable: 'warn',
};

function followTheme(): void {
  const page = document.documentElement;
  // A build shortens #ffffff to what Monaco doesn't read.
  const colour = (name: string) =>
    getComputedStyle(page)
      .getPropertyValue(`--${name}`)
      .replace(/^#(.)(.)(.)$/, '#$1$1$2$2$3$3');
  editor.defineTheme('quorate', {
    base: page.dataset.theme === 'dark' ? 'vs-dark' : 'vs',
    inherit: true,
    rules: Object.entries(COLOURS).map(([token, name]) => ({ token, foreground: colour(name) })),
    colors: { 'editor.background': colour('panel'), 'editorLineNumber.foreground': colour('ink-soft') },
  });
  editor.setTheme('quorate');
}

followTheme();
new MutationObserver(followTheme).observe(document.documentElement, { attributeFilter: ['data-theme'] });
document.fonts.addEventListener('loadingdone', () => editor.remeasureFonts());
