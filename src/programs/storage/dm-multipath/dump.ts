import { notSimulated } from '../../../kernel/support';
import type { Config } from './config';
import { valueIn } from './parser';

/** These are quoted even if they look like numbers. */
const TEXTS = ['features', 'wwid', 'alias'];

const BLOCKS = ['defaults', 'blacklist', 'blacklist_exceptions', 'devices', 'overrides', 'multipaths'];

function settingLines(indent: string, settings: Iterable<readonly [string, string]>): string {
  const shown = (name: string, value: string) => (/^\d+$/.test(value) && !TEXTS.includes(name) ? value : `"${value}"`);
  return [...settings].map(([name, value]) => `${indent}${name} ${shown(name, value)}\n`).join('');
}

/** The settings in force, as `multipath -t` prints them. */
export function dumpConfig({ defaults, builtIn, sections }: Config): string {
  const at = (path: string) => [...builtIn, ...sections].filter((section) => section.path === path);

  const blocks = BLOCKS.map((name) => {
    const given = at(name).flatMap(({ lines }) => lines);
    const own = name === 'defaults' ? new Map([...Object.entries(defaults), ...given]) : given;
    const kind = name === 'multipaths' ? 'multipath' : 'device';
    const entries = at(`${name}/${kind}`).filter((section) => kind === 'device' || valueIn(section, 'wwid'));
    const inner = entries.map(({ lines }) => `\t${kind} {\n${settingLines('\t\t', lines)}\t}\n`);
    const note = name === 'devices' ? `\t# ${notSimulated("The built-in table of vendors' arrays")}\n` : '';
    return `${name} {\n${note}${settingLines('\t', own)}${inner.join('')}}\n`;
  });
  return blocks.join('');
}
