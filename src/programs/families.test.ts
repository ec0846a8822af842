import { expect, test } from 'vitest';
import { base } from '../machine/packages/catalogue/base';
import type { World } from '../world/world';
import { families } from './families';

test('every program and every completer can be loaded, and belongs to one family', async () => {
  for (const table of ['programs', 'completions'] as const) {
    const owners = new Map<string, string>();
    for (const family of families) {
      for (const [name, entry] of Object.entries(family[table] ?? {})) {
        expect(`${name}: ${owners.get(name) ?? family.name}`).toBe(`${name}: ${family.name}`);
        owners.set(name, family.name);
        const loaded = typeof entry === 'function' ? entry : await entry.load({} as World);
        expect(typeof loaded, `${name} of ${family.name}`).toBe('function');
      }
    }
  }
});

test('tables name each of their programs', async () => {
  const modules = import.meta.glob<{ programs?: object; completions?: object }>('./*/*/{programs,completion}.ts');
  for (const [path, load] of Object.entries(modules)) {
    const { programs, completions } = await load();
    const family = families.find(({ name }) => path.split('/')[2] === name);
    for (const name of Object.keys(programs ?? {})) expect(Object.keys(family?.programs ?? {}), path).toContain(name);
    for (const name of Object.keys(completions ?? {}))
      expect(Object.keys(family?.completions ?? {}), path).toContain(name);
  }
});

test('what a minimal installation lists as commands can be run, daemons aside', async () => {
  const known = new Set(['bash', 'sh', ...families.flatMap(({ programs }) => Object.keys(programs ?? {}))]);
  const daemons = ['sshd', 'chronyd', 'NetworkManager'];
  const missing = base
    .flatMap(({ files = [] }) => files)
    .filter(({ path, program }) => program !== undefined && /\/s?bin\//.test(path) && !known.has(program))
    .map(({ program }) => program);
  expect(missing.filter((name) => !daemons.includes(name ?? ''))).toEqual([]);
});
