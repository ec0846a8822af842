import { expect, test } from 'vitest';
import { ENTRIES } from '../../../src/course/contents';
import { MECHANISMS } from '../../../src/explain/rules/mechanisms';
import { TABLE } from '../../../src/explain/rules/table';
import { PROGRAMS } from '../../../src/lab/effects/settings';
import { SOURCES } from '../../../src/lab/effects/sources';

const WORDS_MAX = 22;

const SCRIPTS = import.meta.glob<string>(['../../../labs/**/*.sh', '../../../content/drills/{tasks,causes}/*.yaml'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** How the keys of the options after these words begin. */
const PREFIXES: readonly (readonly [words: RegExp, prefix: string])[] = [
  [/^alert .* meta/, 'alert /agent '],
  [/^(resource|stonith) .*\b(meta|clone|promotable)( (?!op\b)\S+)*$/, 'meta '],
  [/^resource op defaults/, 'default op '],
  [/^resource defaults/, 'default '],
  [/^resource .*\bop\b/, 'op monitor '],
  [/^(resource|stonith) (create|update)/, 'parameter '],
  [/^property set/, 'property '],
  [/^(quorum update|cluster setup .* quorum( (?!totem)\S+)*$)/, 'setting corosync quorum.'],
  [/^quorum device .*model/, 'setting corosync quorum.device.net.'],
  [/^cluster .* totem/, 'setting corosync totem.'],
  [/^stonith sbd enable/, 'setting sbd '],
];

/** These only choose a thing, and are part of another fact's key or value. */
const SELECTORS = /^(op monitor role|setting sbd device)$/;

function optionsIn(command: string): { key: string; agent?: string }[] {
  const agent = /^\w+ create \S+ (?:\S+:)?([\w-]+)/.exec(command)?.[1];

  return [...command.matchAll(/ ['"]?([a-z][\w-]*)=/gi)].flatMap(({ 1: name, index }) => {
    const prefix = PREFIXES.find(([words]) => words.test(command.slice(0, index)))?.[1];
    return prefix && !SELECTORS.test(prefix + name) ? { key: prefix + name, agent } : [];
  });
}

/** It may have conditions, since no one sentence explains every wrong value. A mechanism for all options doesn't count. */
const hasRule = (key: string, agent?: string) =>
  TABLE.some(
    (entry) =>
      entry.key?.test(key) &&
      !(entry.when && entry.key.test(`${key}-unknown`)) &&
      entry.conditions.every(([field, pattern]) => field !== 'agent' || !agent || pattern.test(agent)),
  );

test('each pcs option that a lab, task or drill sets has a rule', () => {
  const commands = Object.values(SCRIPTS).flatMap((text) => [
    ...text.matchAll(/\bpcs (?:-f \S+ )?(.*?)(?=; | && |$)/gm),
  ]);
  const options = commands.flatMap(([, command = '']) => optionsIn(command));
  const uncovered = options.filter(({ key, agent }) => !hasRule(key, agent)).map(({ key, agent }) => `${key} ${agent}`);

  expect(new Set(options.map(({ key }) => key)).size).toBeGreaterThan(80);
  expect([...new Set(uncovered)]).toEqual([]);
});

test('no rule is chosen by the topic of a fact alone', () => {
  // Such a fact exists only where something is wrong, so it is a condition in itself.
  const faults = ['syntax', 'ignored', 'filter'];
  const topics = SOURCES.flatMap(({ topics }) => topics).filter((topic) => !faults.includes(topic));
  const settings = PROGRAMS.map(({ name }) => `setting ${name}`);
  const keys = [...topics, ...settings].flatMap((start) => [`${start} unknown`, `${start} unknown unknown`]);

  const unconditional = TABLE.filter(({ isDefinition, conditions }) => isDefinition && conditions.length === 0);
  const catchAlls = unconditional.filter(({ key }) => keys.some((each) => key?.test(each)));

  expect(catchAlls.map(({ text }) => text.en)).toEqual([]);
});

test('each mechanism has a rule', () => {
  expect(new Set(TABLE.flatMap(({ when }) => when ?? []))).toEqual(new Set(MECHANISMS.keys()));
});

test('each rule leads to a chapter of the course', () => {
  expect(TABLE.filter(({ chapter }) => !ENTRIES.some(({ id }) => id === chapter))).toEqual([]);
});

test('each rule is short, and has the same blanks in both languages', () => {
  const blanksIn = (text: string) => new Set(text.match(/\{\w+\}/g));

  expect(TABLE.map(({ text }) => text.en).filter((text) => text.split(' ').length > WORDS_MAX)).toEqual([]);
  for (const { text } of TABLE) expect(blanksIn(text.ko), text.en).toEqual(blanksIn(text.en));
});
