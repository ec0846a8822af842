/** The fencing levels in a CIB, and their targets. */
import { findSection } from '../../../../pacemaker/cib/sections';
import type { Element } from '../../../../world/xml';
import { PcsError } from '../errors';
import { compareText } from '../reports';
import { parseOptions } from '../text';

/** Whom a level is for. */
export type Target =
  { kind: 'node'; text: string } | { kind: 'regexp'; text: string } | { kind: 'attrib'; name: string; value: string };

export const SECTION = 'fencing-topology';

/** Reads `node1`, `%node1`, `node%node1`, `regexp%pattern` or `attrib%name=value`. */
export function parseTarget(word: string): Target {
  const at = word.indexOf('%');
  if (at < 0) return { kind: 'node', text: word };
  const kind = word.slice(0, at);
  const text = word.slice(at + 1);
  if (kind === '' || kind === 'node') return { kind: 'node', text };
  if (kind === 'regexp') return { kind, text };
  if (kind !== 'attrib') throw new PcsError(`'${kind}' is not an allowed type for '${word}', use attrib, node, regexp`);
  const [[name, value] = ['', '']] = [...parseOptions([text])];
  return { kind, name, value };
}

export const targetText = (target: Target) =>
  target.kind === 'attrib' ? `${target.name}=${target.value}` : target.text;

export function targetOf(level: Element): Target {
  const { target, 'target-pattern': pattern, 'target-attribute': name, 'target-value': value } = level.attributes;
  if (target !== undefined) return { kind: 'node', text: target };
  if (pattern !== undefined) return { kind: 'regexp', text: pattern };
  return { kind: 'attrib', name: name ?? '', value: value ?? '' };
}

export function targetAttributes(target: Target): Record<string, string> {
  if (target.kind === 'node') return { target: target.text };
  if (target.kind === 'regexp') return { 'target-pattern': target.text };
  return { 'target-attribute': target.name, 'target-value': target.value };
}

export const sameTarget = (first: Target, second: Target) =>
  first.kind === second.kind && targetText(first) === targetText(second);
export const devicesOf = (level: Element) => (level.attributes.devices ?? '').split(',');

export function levelsOf(cib: Element): Element[] {
  return (findSection(cib, SECTION)?.children ?? []).filter((child) => child.name === 'fencing-level');
}

const RANK = ['node', 'regexp', 'attrib'];

/** Levels by target, in the order of listings: nodes, patterns, attributes. */
export function levelsByTarget(cib: Element): { target: Target; levels: Element[] }[] {
  const groups = new Map<string, { target: Target; levels: Element[] }>();
  const byIndex = levelsOf(cib).sort(
    (first, second) => Number(first.attributes.index) - Number(second.attributes.index),
  );
  for (const level of byIndex) {
    const target = targetOf(level);
    const key = `${RANK.indexOf(target.kind)} ${targetText(target)}`;
    groups.set(key, { target, levels: [...(groups.get(key)?.levels ?? []), level] });
  }
  return [...groups].sort(([first], [second]) => compareText(first, second)).map(([, group]) => group);
}
