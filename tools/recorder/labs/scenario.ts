import type { FindLab } from '../../../src/lab/worlds/lab-world';
import { moveLine, startLines, worldLines } from './lab-lines';
import { movesOf, probeOf } from './moves';
import { playedLabs } from './played-labs';
import type { Play, StandIn } from './plays';
import { rewrite, standInsFor } from './stand-ins';

/** Stands for the host, the quorum device or the arbitrator. It runs only if a line needs it, and is not observed. */
const EXTRA_NODE = 'node5';
const STEP_LIMIT_SECONDS = 900;
/** A directive or a prompt begins a new line of the scenario. Other lines continue a command. */
const LINE_START = /\n(?=![a-z]|(?:[\w-]+@)?(?:node\d|host|wait|rest|fault)#)/;

/** Makes the scenario that plays a lab on real nodes, and tells which stand-ins it needs. */
export async function labScenario(play: Play, find: FindLab) {
  const labs = await playedLabs(play, find);
  const start = play.stretch ? worldLines(play.stretch.world) : await startLines(labs[0], play, find);
  const moves = movesOf(labs, play).map((move) => moveLine(move, play));
  const probe = probeOf(play);
  const standIns: StandIn[] = standInsFor(play, [...start, ...moves, probe]);

  const translate = (lines: readonly string[]) =>
    lines.flatMap((line) => rewrite(line, standIns).split(LINE_START)).filter((line) => line.trim() !== '');
  const [first = '', ...preparation] = translate(start);
  const rest = translate(moves);
  const isNeeded = [...preparation, ...rest].some((line) => line.includes(EXTRA_NODE));
  const booted = isNeeded && !play.nodes.includes(EXTRA_NODE) ? [...play.nodes, EXTRA_NODE] : play.nodes;

  const setup = [
    ...standIns.flatMap((row) => row.setup?.trimEnd() ?? []),
    `cat > /root/probe.sh <<'PROBE'\n${rewrite(probe, standIns)}\nPROBE`,
  ];
  const required = scenarioLines(preparation, booted, play, true);
  const lines = [
    ...scenarioLines([first], booted, play, false),
    ...setup.map((script) => `!all ${booted} ${oneLine(script)}`),
    ...(play.kernels ? inParallel(required) : required),
    ...scenarioLines(rest, booted, play, false),
    ...(play.epilogue ? [play.epilogue.trimEnd()] : []),
  ];
  return { text: `${lines.join('\n')}\n`, standIns };
}

function scenarioLines(lines: readonly string[], booted: readonly string[], play: Play, isRequired: boolean): string[] {
  return lines.flatMap((written) => {
    const line = withNodes(written.trimEnd(), booted, play);
    if (line.startsWith('!')) return line;

    const [, user = '', node, command = ''] = /^([\w-]+@)?(node\d)# ?(.*)$/s.exec(line) ?? [];
    if (!node) throw new Error(`No stand-in translates: ${line}`);
    if (!booted.includes(node) || command === '') return [];
    if (isRequired && user === '') return `!require ${node} ${oneLine(command)}`;
    return `${user}${node}[${STEP_LIMIT_SECONDS}]$ ${oneLine(command)}`;
  });
}

/** Runs a command that several slow nodes need in turn on all of them at once. The next checkpoint notes a failure. */
function inParallel(lines: readonly string[]): string[] {
  const merged: string[] = [];
  for (const line of lines) {
    const [, node, command] = /^!require (\S+) (.*)/.exec(line) ?? [];
    const [, nodes, previous] = /^!(?:require|all) (\S+) (.*)/.exec(merged.at(-1) ?? '') ?? [];
    if (node && command === previous && !nodes?.includes(node))
      merged.splice(-1, 1, `!all ${nodes},${node} ${command}`);
    else merged.push(line);
  }
  return merged;
}

/** Fills in `{booted}`, `{nodes}` and, after the first side of a partition, `{others}`. */
function withNodes(line: string, booted: readonly string[], { nodes }: Play): string {
  const others = (side: string) => booted.filter((node) => !side.split(',').includes(node));
  return line
    .replace('{booted}', booted.join())
    .replace('{nodes}', nodes.join())
    .replace(/([\w,]+)\|\{others\}/, (_, side: string) => `${side}|${others(side)}`);
}

/** A scenario has one line for each step. */
const oneLine = (command: string): string =>
  command.includes('\n') ? `eval $'${command.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n')}'` : command;
