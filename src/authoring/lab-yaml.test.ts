import { expect, it } from 'vitest';
import { fieldsOf, withItems } from './lab-yaml';

it.each([
  ['id:   a\n', 'id:   a\n\ngoals:\n  - id: b\n'],
  ['goals: []\nexam: []\n', 'goals:\n  - id: b\nexam: []\n'],
  ['goals: [{id: a}]\n', 'goals:\n  - id: a\n  - id: b\n'],
  ['goals:\n  - {id:  a}\n\nexam: []\n', 'goals:\n  - {id:  a}\n  - id: b\n\nexam: []\n'],
  ['goals:\n  - id: >-\n      a\n', 'goals:\n  - id: >-\n      a\n  - id: b\n'],
])('adds to %j and leaves the rest as it was written', (source, wanted) => {
  expect(withItems(source, 'goals', [{ id: 'b' }])).toBe(wanted);
});

it('reads what it can of a file with mistakes', () => {
  expect(fieldsOf('world: ready\ngoals:\n  - a: b: c\n\t- [').world).toBe('ready');
  expect(fieldsOf('world: *nowhere')).toEqual({});
});

it.each(['['.repeat(50_000), `world: ${'a'.repeat(300_000)}`])(
  'rejects input beyond the size or depth limit (%#)',
  (source) => {
    expect(fieldsOf(source)).toEqual({});
  },
);
