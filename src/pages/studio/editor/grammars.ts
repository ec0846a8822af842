import type { languages } from 'monaco-editor/editor';

const QUOTED = /"(?:[^"\\]|\\.)*"|'[^']*'/;
const VARIABLE = /\{\{[^}]*\}\}/;

export const CEL: languages.IMonarchLanguage = {
  tokenizer: {
    root: [
      [QUOTED, 'string'],
      [VARIABLE, 'variable'],
      [/(?:true|false|null|in)\b/, 'keyword'],
      [/\d+(?:\.\d+)?/, 'number'],
      [/\w+(?=\()/, 'function'],
      [/\w+/, 'name'],
      [/[=!<>&|?:+*/%-]+/, 'keyword'],
    ],
  },
};

/** Shell syntax, extended with the prompts of lab scripts. */
export const SHELL: languages.IMonarchLanguage = {
  tokenizer: {
    root: [
      [/^#.*/, 'comment'],
      [/^((?:[\w-]+[@])?[a-z][\w-]*[#$] )([\w./-]*)/, ['prompt', 'function']],
      [/(?:for|in|do|done|if|then|else|elif|fi|while|until|case|esac)(?=[\s;]|$)/, 'keyword'],
      [/^\s*[a-z][\w./-]*/, 'function'],
      [/<<</, 'keyword'],
      [/<<-?\s*['"]?([A-Za-z_]\w*).*/, { token: 'keyword', next: '@heredoc.$1' }],
      [QUOTED, 'string'],
      [VARIABLE, 'variable'],
      [/\$(?:\w+|\{[^}]*\}|[?#!*])/, 'variable'],
      [/(&&|\|\|?)(\s*[\w./-]*)/, ['keyword', 'function']],
      [/[;&<>]+/, 'keyword'],
      [/\s#.*/, 'comment'],
      [/--?\w[\w-]*/, 'number'],
      [/[\w./:=-]+/, 'name'],
    ],
    heredoc: [
      [/^\s*(\w+)\s*$/, { cases: { '$1==$S2': { token: 'keyword', next: '@pop' }, '@default': 'string' } }],
      [/.+/, 'string'],
    ],
  },
};
