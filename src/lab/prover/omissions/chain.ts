/** Finds the commands that one line chains, and writes the line without some of them. */
import type { Command, Pipeline, SyntaxNode } from 'unbash';
import { parseSource } from '../../../shell/bash/syntax';

interface Span {
  readonly pos: number;
  readonly end: number;
}

/** A simple command or a pipeline, by its place in the line. */
export interface ChainedCommand extends Span {
  /** Its `<<WORD` redirections, whose text follows the line. */
  readonly heredocs: readonly Span[];
}

const SHELLS = ['sh', 'bash', 'su', 'runuser'];
const QUOTED = /^('[^']*'|"(\\.|[^"\\])*")$/s;

/** The commands of lists, of the bodies of loops and branches, and of a quoted script for ssh or a shell. */
export function chainedCommands(line: string, offset = 0): ChainedCommand[] {
  const { script, problem } = parseSource(line);
  if (problem) return [];

  const placed = ({ pos, end }: Span) => ({ pos: pos + offset, end: end + offset });

  const visit = (node: SyntaxNode): ChainedCommand[] => {
    if (node.type !== 'Command' && node.type !== 'Pipeline') return actionsIn(node).flatMap(visit);

    const quoted = quotedScript(node, line);
    const inner = quoted ? chainedCommands(quoted.text, quoted.pos + offset) : [];
    return inner.length > 1 ? inner : [{ ...placed(node), heredocs: heredocsOf(node).map(placed) }];
  };

  return script.commands.flatMap(visit);
}

/** Conditions are passed over: without one, the line would do something else instead of less. */
function actionsIn(node: SyntaxNode): readonly SyntaxNode[] {
  switch (node.type) {
    case 'Statement':
    case 'Redirected':
      return [node.command];
    case 'CompoundList':
    case 'AndOr':
      return node.commands;
    case 'If':
      return [node.then, ...node.elif.map((branch) => branch.then), ...(node.else ? [node.else] : [])];
    case 'Case':
      return node.items.map(({ body }) => body);
    case 'For':
    case 'ArithmeticFor':
    case 'While':
    case 'Subshell':
    case 'BraceGroup':
    case 'Function':
      return [node.body];
    default:
      return [];
  }
}

function quotedScript(node: Command | Pipeline, line: string): { text: string; pos: number } | undefined {
  if (node.type !== 'Command' || !node.name) return undefined;

  const words = [node.name, ...node.args].map(({ pos, end }) => ({ pos, text: line.slice(pos, end) }));
  const has = (name: string) => words.some(({ text }) => text === name);
  const shellScript = SHELLS.some(has) ? words.find((_, at) => /^-\w*c$/.test(words[at - 1]?.text ?? '')) : undefined;
  const word = has('ssh') ? words.at(-1) : shellScript;
  if (!word || !QUOTED.test(word.text)) return undefined;

  // The outer shell removes these backslashes. A letter in their place keeps the positions.
  const text = word.text.startsWith('"') ? word.text.replace(/\\(["$`\\])/g, 'x$1') : word.text;
  return { text: text.slice(1, -1), pos: word.pos + 1 };
}

function heredocsOf(node: SyntaxNode): Span[] {
  if (node.type === 'Pipeline') return node.commands.flatMap(heredocsOf);
  if (node.type !== 'Command' && node.type !== 'Redirected') return [];

  return node.redirects.filter(({ operator }) => operator === '<<' || operator === '<<-');
}

/** A command as it is written, but without its heredocs. */
export function commandText(line: string, { pos, end, heredocs }: ChainedCommand): string {
  const cut = (text: string, heredoc: Span) => text.slice(0, heredoc.pos).trimEnd() + text.slice(heredoc.end);

  return heredocs.reduceRight(cut, line.slice(0, end)).slice(pos);
}

/** Puts `true` in place of some commands, so that `&&` goes on and no body is empty. They must be in the line's order. */
export function lineWithout(line: string, commands: readonly ChainedCommand[]): string {
  return commands.reduceRight((text, { pos, end, heredocs }) => {
    const words = ['true', ...heredocs.map((heredoc) => line.slice(heredoc.pos, heredoc.end))];
    return text.slice(0, pos) + words.join(' ') + text.slice(end);
  }, line);
}
