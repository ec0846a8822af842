// The expectations come from lvm.conf(5) and lvmsystemid(7).

import { expect, test } from 'vitest';
import { bareNodes, putFile } from '../testing';
import { Config, LOCAL_CONF, LVM_CONF } from './config';
import { parseText, type Section, textLines, type Value } from './text';

test.each([
  ['none', 'node1', ''],
  ['uname', 'node1.example.com', 'node1.example.com'],
  ['uname', 'localhost.localdomain', ''],
  ['lvmlocal', 'node1', 'own'],
  ['machineid', 'node1', 'abc123'],
  ['file', 'node1', 'filed'],
  ['hostname', 'node1', ''],
])('system_id_source %s on %s gives "%s"', (source, hostname, id) => {
  const { node1 } = bareNodes();
  node1.machine.hostname = hostname;
  putFile(node1, '/etc/machine-id', 'abc123\n');
  putFile(node1, '/id', '# comment\nfiled\n');
  putFile(node1, LVM_CONF, `global { system_id_source="${source}" system_id_file="/id" } local { system_id="own" }`);
  expect(new Config(node1.machine).systemId).toBe(id);
});

test('--config overrides lvmlocal.conf, which overrides lvm.conf, setting by setting', () => {
  const { node1 } = bareNodes();
  putFile(node1, LVM_CONF, 's { a=1 b=1 c=1 } # s { a=9 }');
  putFile(node1, LOCAL_CONF, 's { b=2 c=2 }');
  const config = new Config(node1.machine, parseText('s/c=3'));
  expect(['s/a', 's/b', 's/c'].map((path) => config.text(path))).toEqual(['1', '2', '3']);
});

test.each<[Value]>([[0], ['7'], ['a "b" \\ # c'], [[]], [['a,b', -1]]])('printing and parsing keeps %j', (value) => {
  const tree: Section = new Map([['section', new Map([['key', value]])]]);
  expect(parseText(textLines(tree, '=').join('\n'))).toEqual(tree);
});
