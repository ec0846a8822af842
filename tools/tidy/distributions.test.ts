import { expect, test } from 'vitest';
import { distributions } from './distributions';
import { Source } from './source';

const lines = (path: string, text: string) => distributions(new Source(path, text)).map(({ line }) => line);

test.each([
  "const a = machine.distribution === 'debian-12';",
  'const a = host?.distribution !== other;',
  "const a = id === 'centos-stream-9';",
  'const a = PATHS[distribution];',
  "const a = machine.distribution.startsWith('debian');",
  'const a = /debian/.test(machine.distribution);',
  "const a = profileOf(machine).name.includes('Debian');",
  'const a = profileOf(machine) === other;',
  'switch (machine.distribution) {}',
])('refuses %s outside the profiles', (statement) => {
  expect(lines('src/storage/mount.ts', `\n${statement}`)).toEqual([2]);
  expect(lines('src/machine/distribution/profile.ts', statement)).toEqual([]);
});

test("refuses the import of one distribution's profile", () => {
  expect(lines('src/storage/mount.ts', "import { DEBIAN_12 } from '../machine/distribution/debian-12';")).toEqual([1]);
});

test.each([
  "const a = profileOf(machine).rootFilesystem === 'xfs';",
  'write(profileOf(machine).name);',
  "makeMachine({ distribution: options.distribution ?? 'centos-stream-9' });",
])('allows %s', (statement) => {
  expect(lines('src/storage/mount.ts', statement)).toEqual([]);
});
