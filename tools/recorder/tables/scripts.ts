// Turns a sheet into the lines that the real nodes and the simulator play.
import { type Look, looksOf, type Row, type Sheet } from './sheets';

export type Side = 'real' | 'simulated';

const quote = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

function linesFor(side: Side, ...scripts: string[]): string[] {
  return scripts
    .flatMap((script) => script.split('\n'))
    .flatMap((text) => {
      const [, only = side, line = ''] = /^\s*(?:(real|simulated): +)?(.*)$/.exec(text) ?? [];
      if (only !== side || line === '' || line.startsWith('#')) return [];
      return line.replace(/^(node\d(?:,node\d)+)\$ /, '!all $1 ');
    });
}

export function setupLines(side: Side, { kernels, nodes, files, setup }: Sheet): string[] {
  const writes = Object.entries(files).map(([path, text]) => {
    const lines = text.replace(/\n$/, '').split('\n').map(quote);
    return `!all ${nodes.join(',')} printf '%s\\n' ${lines.join(' ')} > ${path}`;
  });
  return [`!${kernels ? 'kernels' : 'up'} ${nodes.join(',')}`, ...writes, ...linesFor(side, setup)];
}

const rowLines = (side: Side, { before, after }: Sheet, { steps }: Row): string[] =>
  linesFor(side, before, steps, after);

export const resetLines = ({ reset }: Sheet, { undo }: Row): string[] => linesFor('real', undo, reset);

/** The comment becomes the step's note, by which its output is found in the recording. */
function lookLines(row: Row, { name, node, run, wait, limit }: Look): string[] {
  if (run.includes('\n')) throw new Error(`The look ${name} must be one line.`);
  return [...(wait ? [`!sleep ${wait}`] : []), `# ${row.name} ${name}`, `${node}[${limit}]$ ${run}`];
}

export const trialLines = (side: Side, sheet: Sheet, row: Row): string[] => [
  ...rowLines(side, sheet, row),
  ...looksOf(sheet, row).flatMap((look) => lookLines(row, look)),
];
