// Every setting of the real programs acts, is declared harmless, or says that it is not simulated.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { isUnsimulated, namesIn } from '../../src/kernel/support';
import { unreadSettings } from '../../src/machine/settings/unread';
import { unknownKeyWarning } from '../../src/machine/systemd/directives';
import { optionsOf, SECTION_NAMES } from '../../src/programs/storage/drbd/options';
import { isKnownSetting } from '../../src/programs/storage/lvm/settings';
import { isDirective } from '../../src/servers/httpd/setting-support';
import { DISCOVERY_FIELDS, NODE_FIELDS } from '../../src/servers/iscsid/settings';
import { optionProblem } from '../../src/servers/nfs/exports';
import { listFiles } from '../folders';
import { realNames, SETTING_FILES, type SettingFile, unlistedNames } from './setting-files';

const files = Object.keys(SETTING_FILES) as SettingFile[];
const listed = (file: SettingFile, list: 'works' | 'harmless' | 'decisive') =>
  SETTING_FILES[file].flatMap((table) => namesIn(table[list]));

/** For the parsers that tell a typo from a setting: whether they know a name. */
const PARSERS: Partial<Record<SettingFile, (name: string) => boolean>> = {
  'drbd.conf': (name) => ['global', ...SECTION_NAMES].some((section) => optionsOf(section).has(name)),
  exports: (name) => [name, `${name}=0`, `${name}=sys`].some((option) => !optionProblem([option], '', 1)),
  'httpd.conf': (name) => isDirective(name.toLowerCase()),
  'iscsid.conf': (name) => name.startsWith('iscsid.') || name in NODE_FIELDS || name in DISCOVERY_FIELDS,
  'lvm.conf': (name) => isKnownSetting(name.replace(/\/.*/, ''), name.replace(/.*\//, '')),
  'systemd.service': (name) => !unknownKeyWarning('Service', name),
  'systemd.timer': (name) => !unknownKeyWarning('Timer', name),
  'systemd.unit': (name) => !unknownKeyWarning('Unit', name) || !unknownKeyWarning('Install', name),
};

/** Where the code that reads a file's settings is, if not with systemd's. */
const READERS: Partial<Record<SettingFile, RegExp>> = {
  'corosync.conf': /\/corosync\//,
  'dnf.conf': /\/system\/packages\//,
  'drbd.conf': /\/drbd\//,
  exports: /\/nfs\//,
  'httpd.conf': /\/httpd\//,
  'iscsid.conf': /\/iscsid?\//,
  'libvirt domain': /\/hypervisor\//,
  'lvm.conf': /\/lvm\//,
  'multipath.conf': /\/dm-multipath\//,
};

/** Lists of names, which prove nothing about an effect. */
const DECLARATIONS = /(setting-support|directives|property-names|packages|(lvm|iscsid)\/settings|drbd\/options)\.ts$/;

const SOURCES = listFiles('src')
  .map((path) => `src/${path}`)
  .filter((path) => /(?<!\.test)\.ts$/.test(path));

function codeOf(file: SettingFile): string {
  const folder = READERS[file] ?? /\/systemd\/|\/machine\/[^/]+$|mount-units/;
  const readers = SOURCES.filter((path) => folder.test(path) && !DECLARATIONS.test(path));
  return readers.map((path) => readFileSync(path, 'utf8').toLowerCase()).join('');
}

/** The part of a name that code spells out. */
const stemOf = (name: string) => name.replace(/.*[./<]|^(Condition|Assert)|X_addr$/g, '').toLowerCase();

describe.each(files)('%s', (file) => {
  const tables = SETTING_FILES[file];

  test('has a state for every real setting, and takes none for a typo', () => {
    expect(realNames(file)).not.toEqual([]);
    const isReported = (name: string) => tables.some((table) => isUnsimulated(table, name, 'any'));
    expect(unlistedNames(file).filter((name) => !isReported(name))).toEqual([]);
    expect(realNames(file).filter((name) => PARSERS[file]?.(name) === false)).toEqual([]);
  });

  test('has code for each setting that works', () => {
    const code = codeOf(file);
    expect(listed(file, 'works').filter((name) => !code.includes(stemOf(name)))).toEqual([]);
  });

  test('gives each setting one state, and calls only unsimulated ones decisive', () => {
    const isReported = (name: string) => tables.some((table) => isUnsimulated(table, name, 'any'));
    expect(listed(file, 'harmless').filter((name) => listed(file, 'works').includes(name))).toEqual([]);
    expect([...listed(file, 'works'), ...listed(file, 'harmless')].filter(isReported)).toEqual([]);
    expect(listed(file, 'decisive').filter((name) => !isReported(name))).toEqual([]);
  });
});

test.each(files.filter((file) => file.startsWith('systemd.')))(
  'writing any unsimulated setting of %s is reported',
  (file) => {
    const type = file.replace('systemd.', '');
    const section = type.charAt(0).toUpperCase() + type.slice(1);
    const path = `/etc/systemd/system/a.${type === 'unit' ? 'target' : type}`;
    const supported = [...listed(file, 'works'), ...listed(file, 'harmless')];
    const isSilent = (name: string) =>
      unreadSettings({ path, before: '', after: `[${section}]\n${name}=any\n` }).length === 0;
    expect(realNames(file).filter(isSilent)).toEqual(realNames(file).filter((name) => supported.includes(name)));
  },
);
