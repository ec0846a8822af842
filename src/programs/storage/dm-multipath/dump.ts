import { notSimulated } from '../../../kernel/support';
import { noticeNotSimulated } from '../../../machine/support-notice';
import type { Process } from '../../../shell/process';
import type { Config } from './config';
import { valueIn } from './parser';

/** These are quoted even if they look like numbers. */
const TEXTS = ['features', 'wwid', 'alias'];

const BLOCKS = ['defaults', 'blacklist', 'blacklist_exceptions', 'devices', 'overrides', 'multipaths'];

const ARRAYS = "The built-in table of vendors' arrays";

function settingLines(indent: string, settings: Iterable<readonly [string, string]>): string {
  const shown = (name: string, value: string) => (/^\d+$/.test(value) && !TEXTS.includes(name) ? value : `"${value}"`);
  return [...settings].map(([name, value]) => `${indent}${name} ${shown(name, value)}\n`).join('');
}

/** The settings in force, as `multipath -t` prints them. */
export function dumpConfig(process: Process, { defaults, builtIn, sections }: Config): string {
  // A filter such as grep would drop the comment that says so.
  const { isTerminal, path } = process.stdout;
  if (!isTerminal && !path) process.transact((world, { name }) => noticeNotSimulated(world, name, ARRAYS));

  const at = (path: string) => [...builtIn, ...sections].filter((section) => section.path === path);

  const blocks = BLOCKS.map((name) => {
    const given = at(name).flatMap(({ lines }) => lines);
    const own = name === 'defaults' ? new Map([...Object.entries(defaults), ...given]) : given;
    const kind = name === 'multipaths' ? 'multipath' : 'device';
    const entries = at(`${name}/${kind}`).filter((section) => kind === 'device' || valueIn(section, 'wwid'));
    const inner = entries.map(({ lines }) => `\t${kind} {\n${settingLines('\t\t', lines)}\t}\n`);
    const note = name === 'devices' ? `\t# ${notSimulated(ARRAYS)}\n` : '';
    return `${name} {\n${note}${settingLines('\t', own)}${inner.join('')}}\n`;
  });
  return blocks.join('');
}
