// The expectations come from targetcli(8), RFC 7143 and the recordings `host` and `san`.
import { beforeEach, describe, expect, test } from 'vitest';
import { loneMachine } from '../../machine/testing';
import type { Acl, PortalGroup, Settings } from '../../world/lio';
import { createBackstore } from './backstores';
import { admit, logicalUnit, type Secrets, sendTargets } from './login';
import { openLio } from './state';
import { createAcl, createGroup, createLun, createTarget, deleteAcl, deleteLun, mapLun } from './targets';

const TARGET = 'iqn.2024-05.com.example:store';
const KNOWN = 'iqn.2024-05.com.example:node1';
const STRANGER = `${KNOWN}0`;
const PORTAL = { address: '10.0.0.4', port: 3260 };
const CHAP = { userid: 'node1', password: 'inbound' };
const MUTUAL = { ...CHAP, mutual_userid: 'store', mutual_password: 'outbound' };
const ONE_SECRET = { ...MUTUAL, mutual_password: CHAP.password };

const { world, machine } = loneMachine();
let group: PortalGroup;
let acl: Acl;

beforeEach(() => {
  delete machine.lio;
  machine.kernel = '5.14.0';
  group = createGroup(createTarget(machine, TARGET));
  group.enabled = true;
  group.portals = [PORTAL];
  acl = createAcl(group, KNOWN);
});

const ATTEMPT = { target: TARGET, initiator: KNOWN, isid: '1', to: PORTAL, secrets: undefined as Secrets };

function logIn(attempt: Partial<typeof ATTEMPT> = {}): string {
  const { target, initiator, isid, to, secrets } = { ...ATTEMPT, ...attempt };
  const wire = { id: 1, client: 'client', server: machine.name, from: { address: '10.0.0.1', port: 40000 }, to };
  const answer = admit(world, machine, target, { initiator, isid, alias: '', wire }, secrets);
  return typeof answer === 'string' ? answer : 'admitted';
}

describe('login', () => {
  test.each<[string, Partial<PortalGroup>, Partial<typeof ATTEMPT>, string]>([
    ['an initiator with an ACL', {}, {}, 'admitted'],
    ['its name in capitals', {}, { initiator: KNOWN.toUpperCase() }, 'admitted'],
    ['a name that only begins alike', {}, { initiator: STRANGER }, 'authorization'],
    ['a stranger in demo mode', { attributes: { generate_node_acls: '1' } }, { initiator: STRANGER }, 'admitted'],
    ['an unknown target', {}, { target: `${TARGET}2` }, 'not-found'],
    ['a disabled portal group', { enabled: false }, {}, 'unavailable'],
    ['another port', {}, { to: { ...PORTAL, port: 3261 } }, 'unavailable'],
    ['another address', {}, { to: { ...PORTAL, address: '10.0.1.4' } }, 'unavailable'],
    ['a wildcard portal', { portals: [{ ...PORTAL, address: '0.0.0.0' }] }, {}, 'admitted'],
    ['one of two portals', { portals: [{ ...PORTAL, port: 3261 }, PORTAL] }, {}, 'admitted'],
  ])('%s', (_, settings, attempt, answer) => {
    Object.assign(group, settings);
    expect(logIn(attempt)).toBe(answer);
    expect(group.sessions).toHaveLength(answer === 'admitted' ? 1 : 0);
  });

  test('a session replaces only one with the same initiator and ISID', () => {
    group.attributes.generate_node_acls = '1';
    for (const attempt of [{}, { isid: '2' }, { initiator: STRANGER }, {}]) logIn(attempt);
    expect(group.sessions.map(({ sid }) => sid)).toEqual([2, 3, 4]);
  });

  test("deleting an ACL ends that initiator's sessions", () => {
    createAcl(group, STRANGER);
    logIn();
    logIn({ initiator: STRANGER });
    deleteAcl(machine, group, KNOWN);
    expect(group.sessions.map(({ initiator }) => initiator)).toEqual([STRANGER]);
  });
});

describe('CHAP', () => {
  test.each<[string, Settings, Secrets, string]>([
    ['the right secrets', CHAP, CHAP, 'admitted'],
    ['no secrets', CHAP, undefined, 'authentication'],
    ['a wrong password', CHAP, { ...CHAP, password: 'Inbound' }, 'authentication'],
    ['a wrong user', CHAP, { ...CHAP, userid: 'node2' }, 'authentication'],
    ['a target without a password', { userid: 'node1' }, { userid: 'node1' }, 'authentication'],
    ['mutual', MUTUAL, MUTUAL, 'admitted'],
    ['mutual, with a wrong password', MUTUAL, { ...MUTUAL, password: 'x' }, 'authentication'],
    ['mutual, with a wrong password_in', MUTUAL, { ...MUTUAL, mutual_password: 'x' }, 'unproven'],
    ['mutual, with one secret for both directions', ONE_SECRET, ONE_SECRET, 'unproven'],
    ['mutual, with a wrong username_in', MUTUAL, { ...MUTUAL, mutual_userid: 'x' }, 'unproven'],
  ])('%s, at login and at discovery', (_, auth, secrets, answer) => {
    group.attributes.authentication = '1';
    acl.auth = auth;
    expect(logIn({ secrets })).toBe(answer);

    openLio(machine).discovery = { enable: '1', ...auth };
    expect(sendTargets(world, machine, PORTAL.address, KNOWN, secrets) !== undefined).toBe(answer === 'admitted');
  });

  test.each([
    ['0', '1', 'authentication'],
    ['1', '0', 'admitted'],
  ])("the portal group's authentication=%s yields to the ACL's %s", (ofGroup, ofAcl, answer) => {
    group.attributes.authentication = ofGroup;
    acl.attributes.authentication = ofAcl;
    expect(logIn()).toBe(answer);
  });

  test("the portal group's secrets serve only initiators without an ACL", () => {
    group.attributes = { authentication: '1', generate_node_acls: '1' };
    group.auth = CHAP;
    expect(logIn({ initiator: STRANGER, secrets: CHAP })).toBe('admitted');
    expect(logIn({ secrets: CHAP })).toBe('authentication');
  });

  test("Linux 6 skips CHAP that it doesn't demand", () => {
    machine.kernel = '6.1.0';
    expect([logIn({ secrets: CHAP }), logIn()]).toEqual(['skipped', 'admitted']);
  });
});

test.each<[Partial<PortalGroup>, string, boolean]>([
  [{}, STRANGER, true],
  [{ portals: [{ ...PORTAL, address: '0.0.0.0' }] }, KNOWN, true],
  [{ enabled: false }, KNOWN, false],
  [{ enabled: false, attributes: { tpg_enabled_sendtargets: '0' } }, KNOWN, true],
  [{ attributes: { demo_mode_discovery: '0' } }, STRANGER, false],
  [{ attributes: { demo_mode_discovery: '0' } }, KNOWN, true],
  [{ attributes: { demo_mode_discovery: '0', generate_node_acls: '1' } }, STRANGER, true],
])('discovery of %j by %s', (settings, initiator, isOffered) => {
  Object.assign(group, settings);
  const offers = sendTargets(world, machine, PORTAL.address, initiator, undefined);
  expect(offers).toEqual(isOffered ? [{ target: TARGET, tag: 1, portal: PORTAL }] : []);
});

describe('LUNs', () => {
  function seenBy(initiator: string, lun: number) {
    const unit = logicalUnit(openLio(machine), { initiator, isid: '1', target: TARGET, tag: 1 }, lun);
    return unit && `${unit.backstore.name} ${unit.readOnly ? 'ro' : 'rw'}`;
  }

  beforeEach(() => {
    for (const name of ['first', 'second', 'locked']) {
      const { id } = createBackstore(world, machine, { plugin: 'ramdisk', name, readOnly: name === 'locked' });
      createLun(world, group, id);
    }
  });

  test('an ACL shows only what it maps, under its own numbers', () => {
    mapLun(world, acl, 0, 1);
    mapLun(world, acl, 5, 0, true);
    mapLun(world, acl, 6, 2);
    expect([0, 1, 5, 6].map((lun) => seenBy(KNOWN, lun))).toEqual(['second rw', undefined, 'first ro', 'locked ro']);

    deleteLun(group, 1);
    expect(acl.luns.map(({ index }) => index)).toEqual([6, 5]);
  });

  test('demo mode is read-only until its protection is lifted', () => {
    expect(seenBy(STRANGER, 1)).toBe('second ro');
    group.attributes.demo_mode_write_protect = '0';
    expect(seenBy(STRANGER, 1)).toBe('second rw');
  });
});
