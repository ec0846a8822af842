/** Masks the arguments of the command lines in a message. Any program may take a password, under any option or none. */

import { MASK } from './secrets';

const PROGRAM = String.raw`[\w./-]{1,200}`;
/** A word that shows a sentence, where a program or its first argument would stand. */
const PROSE = '(?:the|an?|to|of|for|on|in|with|is|was|has|does|did|not|cannot|could|failed) ';
/** Where a command line's arguments begin. */
const BEGINNING = new RegExp(
  [
    // Before an option, behind the path of a program, within quotation marks, and behind a word that announces a command
    String.raw`(?<=\S)(?= --?[A-Za-z])`,
    String.raw`(?:/s?bin/${PROGRAM}|\.(?:sh|py|pl))(?= )`,
    String.raw`(?<!\w)["'\x60][a-z/.]${PROGRAM}(?= )`,
    String.raw`\b(?:[Cc]ommand(?: failed)?|cmd|[Ee]xecut(?:e|ing)|[Cc]all(?:ed|ing)|to run|Running)[:=]? +[[(]?(?!(?:failed|not|timed|returned)\b)${PROGRAM}(?= )`,
    // Without any of these: behind the usual name of a tool, and behind the first word of what is said to have failed
    String.raw`\b[a-z][\w-]{0,40}(?:ctl|adm|admin|cli|cmd|tool|passwd|password)(?= (?!${PROSE}))`,
    String.raw`(?<=^|: )(?!${PROSE})[a-z]${PROGRAM}(?= (?!${PROSE}).{1,400}(?<! (?:due to|of|the|an?)) (?:failed|returned|exited|timed out)\b)`,
    String.raw`\b(?:Failed|(?:not|n't) run):? (?!${PROSE})[a-z]${PROGRAM}(?= (?!${PROSE}))`,
  ].join('|'),
);
/** Nothing tells where a command line ends, so the usual words of a message stay wherever they stand. */
const WORDS = new Set(
  `start stop status monitor restart reload promote demote primary secondary up down on off reboot list show add del set get
  failed fails failure error returned exited exit code rc with gave no not answer timed out after is was does did exist found
  the a to for of in and or such file directory permission denied connection refused busy usage missing installed executable`.split(
    /\s+/,
  ),
);
const HARMLESS =
  /^(?:\d{1,3}|rc=\d{1,3}|\d{1,3}(?:\.\d{1,3}){3}(?:\/\d+)?|\/(?:dev|etc|var|usr|opt|srv|mnt|run|tmp)\/[\w./-]*|[-|&]*)$/;

/** `names` are those of the nodes and resources. */
export function withoutArguments(text: string, names: ReadonlySet<string>): string {
  const found = BEGINNING.exec(text);
  if (!found) return text;
  const start = found.index + found[0].length;
  const shown = (value: string) =>
    WORDS.has(value.toLowerCase()) || names.has(value) || HARMLESS.test(value) ? value : MASK;
  const masked = text.slice(start).replace(/\S+/g, (word) => {
    const [, before = '', value = '', after = ''] =
      /^(["'`([]?(?:--[a-z][a-z-]*(?:=|$)|-[A-Za-z])?)(.*?)(["'`)\]:;,.]{0,3})$/.exec(word) ?? [];
    return before + shown(value) + after;
  });
  return text.slice(0, start) + masked;
}
