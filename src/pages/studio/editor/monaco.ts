// Import features one by one: the package's main entry includes 80 languages and a TypeScript compiler.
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
import { sandbox } from '../sandbox-client';
import { type CompletionContext, complete, hoverText } from './completion';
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

async function completionContext(): Promise<CompletionContext> {
  return { ...(await sandbox.vocabulary(useSettings.getState().language)), evaluate: sandbox.evaluate };
}

languages.registerCompletionItemProvider(['yaml', 'shell', 'markdown'], {
  triggerCharacters: ['.', "'", '{'],
  async provideCompletionItems(model, position) {
    const offset = model.getOffsetAt(position);
    const items = await complete(fileOf(model), model.getValue(), offset, await completionContext());
    const suggestions = items.map(
      ({ label, kind, insert = label, replaces, detail, documentation, retrigger }, index) => ({
        label,
        detail,
        documentation,
        kind: languages.CompletionItemKind[kind],
        insertText: insert,
        insertTextRules: insert === label ? undefined : languages.CompletionItemInsertTextRule.InsertAsSnippet,
        filterText: insert.startsWith('[') ? `.${label}` : label,
        sortText: String(index).padStart(4, '0'),
        range: rangeIn(model, offset - replaces, offset),
        command: retrigger ? { id: 'editor.action.triggerSuggest', title: '' } : undefined,
      }),
    );
    return { suggestions };
  },
});

languages.registerHoverProvider('yaml', {
  async provideHover(model, position) {
    if (fileOf(model) !== 'lab.yaml') return null;
    const text = await hoverText(model.getValue(), model.getOffsetAt(position), await completionContext());
    return text === null ? null : { contents: [{ value: text }] };
  },
});

/** Maps token types to the page's colour variables, which have enough contrast in both themes. */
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

function applyTheme(): void {
  const page = document.documentElement;
  // The CSS minifier shortens #ffffff to #fff, which Monaco can't parse.
  const colour = (name: string) =>
    getComputedStyle(page)
      .getPropertyValue(`--${name}`)
      .replace(/^#(.)(.)(.)$/, '#$1$1$2$2$3$3');
  editor.defineTheme('quorate', {
    base: page.dataset.theme === 'dark' ? 'vs-dark' : 'vs',
    inherit: true,
    rules: Object.entries(COLOURS).map(([token, name]) => ({ token, foreground: colour(name) })),
    colors: {
      'editor.background': colour('panel'),
      'editorLineNumber.foreground': colour('ink-soft'),
      'editorLineNumber.dimmedForeground': colour('ink-soft'),
    },
  });
  editor.setTheme('quorate');
}

applyTheme();
new MutationObserver(applyTheme).observe(document.documentElement, { attributeFilter: ['data-theme'] });
document.fonts.addEventListener('loadingdone', () => editor.remeasureFonts());
