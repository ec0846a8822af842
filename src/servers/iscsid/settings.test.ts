// The expectations come from iscsid.conf, and from the result functions in section 13 of RFC 7143.

import { expect, test } from 'vitest';
import { bareNodes, putFile } from '../../storage/testing';
import { configured, NODE_FIELDS, negotiate, secretsOf, setting } from './settings';

test.each([
  ['session', 'MaxBurstLength', '512', '1024', '512'],
  ['session', 'FirstBurstLength', '1024', '512', '512'],
  ['session', 'ImmediateData', 'Yes', 'No', 'No'],
  ['session', 'ImmediateData', 'No', 'Yes', 'No'],
  ['session', 'InitialR2T', 'Yes', 'No', 'Yes'],
  ['session', 'InitialR2T', 'No', 'No', 'No'],
  ['conn[0]', 'HeaderDigest', 'CRC32C,None', 'None,CRC32C', 'CRC32C'],
  ['conn[0]', 'HeaderDigest', 'CRC32C,None', 'None', 'None'],
])('%s: %s of %s and %s is %s', (scope, name, own, offered, agreed) => {
  const settings = { [`node.${scope}.iscsi.${name}`]: own };
  expect(negotiate({ settings }, { [name]: offered })).toHaveProperty(name, agreed);
});

test.each([
  [' node.startup =automatic ', 'automatic'],
  ['node.startup=automatic', 'manual'],
  ['#node.startup = automatic', 'manual'],
  ['node.startup = sometimes', 'manual'],
  ['node.startup = automatic\nnode.startup = manual', 'manual'],
])('%j in iscsid.conf gives %s', (text, startup) => {
  const { node1 } = bareNodes();
  putFile(node1, '/etc/iscsi/iscsid.conf', text);
  expect(setting({ settings: configured(node1.machine, NODE_FIELDS) }, 'startup')).toBe(startup);
});

test("a session's secrets keep their directions, and do not serve discovery", () => {
  const settings = {
    'node.session.auth.username': 'a',
    'node.session.auth.password': 'b',
    'node.session.auth.username_in': 'c',
    'node.session.auth.password_in': 'd',
  };
  expect(secretsOf(settings, 'node.session')).toEqual({
    userid: 'a',
    password: 'b',
    mutual_userid: 'c',
    mutual_password: 'd',
  });
  expect(secretsOf(settings, 'discovery.sendtargets')).toBeUndefined();
});
