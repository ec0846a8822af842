import { CelScalar, celFunc, listType } from '@bufbuild/cel';
import { clustersOf, findNode, propertyOf } from '../../analysis/facts/clusters';
import { secondsOf } from '../../analysis/facts/durations';
import { hasEmptyDisks } from '../../analysis/facts/empty-disks';
import { lvmFacts } from '../../analysis/facts/lvm';
import { includesAll, isSame } from '../../analysis/facts/meaning';
import { mayLease } from '../../analysis/facts/network';
import { machineRunning, selectedResources } from '../../analysis/facts/selected-resources';
import { servedGroups } from '../../analysis/facts/served-groups';
import { entryOf } from '../../kernel/records';
import { checkPassword, findGroup, findUser, groupsOf } from '../../machine/accounts';
import { isSynchronized } from '../../machine/daemons';
import { normalizePath, peekInode, readFileIfThere } from '../../machine/files';
import { labelOf } from '../../machine/selinux/labels';
import { prescribedTypes } from '../../machine/selinux/local-contexts';
import { resolveHost } from '../../network/resolve';
import { configuredLevelsFor } from '../../pacemaker/fencer/topology';
import { parseScore } from '../../pacemaker/scheduler/model/score';
import type { World } from '../../world/world';
import { selectElements, selectPaths } from '../../xml/xpath';
import { admissions, writableBy } from './access';
import { isBroughtBack } from './brought-back';
import { celInput } from './cel-input';
import { areApart, follows, lossPolicyOf, preferenceOf, waitsFor } from './constraints';
import { fenceDevicesOf } from './fence-devices';
import { allows } from './firewall';
import { httpdFacts } from './httpd';
import { operationsOf } from './operations';
import { refusesClient, serves } from './serves';
import { metaOf, optionOf, parameterOf } from './settings';

/** The functions added to CEL's own. They read the world that `present` returns. */
export function functions(present: () => World | null) {
  const { STRING, BOOL } = CelScalar;
  return [
    celFunc('password', [STRING, STRING, STRING], BOOL, (machine, user, text) => {
      const target = entryOf(present()?.machines, machine);
      return target !== undefined && checkPassword(target, user, text);
    }),
    celFunc('inGroup', [STRING, STRING, STRING], BOOL, (machine, userName, groupName) => {
      const target = entryOf(present()?.machines, machine);
      const user = target && findUser(target, userName);
      const group = target && findGroup(target, groupName);
      return Boolean(target && user && group && groupsOf(target, user).includes(group.gid));
    }),
    celFunc('groups', [STRING, STRING], CelScalar.DYN, (machine, userName) => {
      const target = entryOf(present()?.machines, machine);
      const user = target && findUser(target, userName);
      return celInput(user ? groupsOf(target, user).flatMap((gid) => findGroup(target, gid)?.name ?? []) : []);
    }),
    celFunc('file', [STRING, STRING], STRING, (machine, path) => {
      const target = entryOf(present()?.machines, machine);
      return (target && readFileIfThere(target, path)) ?? '';
    }),
    celFunc('files', [STRING, STRING], STRING, (machine, path) => {
      const target = entryOf(present()?.machines, machine);
      const directory = target && peekInode(target, path);
      const entries = directory?.kind === 'directory' ? Object.values(directory.entries) : [];
      return entries.flatMap((entry) => (entry.kind === 'file' ? entry.content : [])).join('\n');
    }),
    celFunc('emptyDisks', [STRING], BOOL, (machine) => {
      const target = entryOf(present()?.machines, machine);
      return target !== undefined && hasEmptyDisks(present() as World, target);
    }),
    celFunc('label', [STRING, STRING], STRING, (machine, path) => {
      const target = entryOf(present()?.machines, machine);
      return (target && labelOf(target, path)) ?? '';
    }),
    celFunc('defaultLabel', [STRING, STRING], STRING, (machine, path) => {
      const target = entryOf(present()?.machines, machine);
      return (target && prescribedTypes(target)(normalizePath(path))) ?? '';
    }),
    celFunc('httpd', [STRING, STRING], CelScalar.DYN, (machine, path) => {
      const target = entryOf(present()?.machines, machine);
      return target ? celInput(httpdFacts(target, path)) : null;
    }),
    celFunc('fenceLevels', [STRING], CelScalar.DYN, (machine) => {
      const found = findNode(present() as World, machine);
      return celInput((found && configuredLevelsFor(found.cluster.cib, found.node.name)) ?? []);
    }),
    celFunc('fenceDevices', [STRING], CelScalar.DYN, (machine) =>
      celInput(fenceDevicesOf(present() as World, machine)),
    ),
    celFunc('servedGroups', [STRING], CelScalar.DYN, (machine) => {
      const target = entryOf(present()?.machines, machine);
      return celInput(target ? servedGroups(present() as World, target) : []);
    }),
    celFunc('lvm', [STRING], CelScalar.DYN, (name) => {
      const world = present();
      const machine = entryOf(world?.machines, name);
      return world && machine ? celInput(lvmFacts({ world, machine })) : null;
    }),
    celFunc(
      'resolves',
      [STRING, STRING, STRING],
      BOOL,
      (machine, name, address) => resolveHost(present() as World, machine, name)[0] === address,
    ),
    celFunc('allows', [STRING, STRING, CelScalar.INT], BOOL, (machine, source, port) => {
      const target = entryOf(present()?.machines, machine);
      return target !== undefined && allows(present() as World, target, source, Number(port));
    }),
    celFunc('mayLease', [STRING, STRING], BOOL, (network, address) =>
      mayLease(entryOf(present()?.networks, network), address),
    ),
    celFunc('synchronized', [STRING], BOOL, (machine) => {
      const target = entryOf(present()?.machines, machine);
      return target !== undefined && isSynchronized(present() as World, target);
    }),
    celFunc('cib', [STRING, STRING], BOOL, (machine, path) => {
      const cib = entryOf(present()?.machines, machine)?.pacemaker?.cib;
      return cib != null && selectPaths(cib, path).length > 0;
    }),
    celFunc('cibValue', [STRING, STRING, STRING], STRING, (machine, path, attribute) => {
      const cib = entryOf(present()?.machines, machine)?.pacemaker?.cib;
      return (cib && entryOf(selectElements(cib, path)[0]?.attributes, attribute)) ?? '';
    }),
    celFunc('operations', [STRING], CelScalar.DYN, (selector) => celInput(operationsOf(present() as World, selector))),
    celFunc('resources', [STRING], CelScalar.DYN, (selector) =>
      celInput(selectedResources(present() as World, selector)),
    ),
    celFunc('resource', [STRING], CelScalar.DYN, (selector) =>
      celInput(selectedResources(present() as World, selector)[0] ?? null),
    ),
    celFunc('runs', [STRING], STRING, (selector) => machineRunning(present() as World, selector) ?? ''),
    celFunc('serves', [STRING], BOOL, (selector) => serves(present() as World, selector)),
    celFunc('refusesClient', [STRING], BOOL, (selector) => refusesClient(present() as World, selector)),
    celFunc('admissions', [STRING, STRING, CelScalar.INT], CelScalar.DYN, (client, address, port) =>
      celInput(admissions(present() as World, client, address, Number(port))),
    ),
    celFunc('writable', [STRING, STRING], CelScalar.DYN, (machine, user) =>
      celInput(writableBy(present() as World, machine, user)),
    ),
    celFunc('property', [STRING], STRING, (name) => {
      const [cluster] = clustersOf(present() as World);
      return cluster ? propertyOf(cluster.cib, name) : '';
    }),
    celFunc('reached', [STRING], BOOL, (goal) => Object.hasOwn(present()?.lab?.reached ?? {}, goal)),
    celFunc('broughtBack', [STRING], BOOL, (thing) => isBroughtBack(present() as World, thing)),
    celFunc('wasBroken', [STRING], BOOL, (always) =>
      (present()?.lab?.invariants ?? []).some(
        ({ condition, brokenAt }) => condition === always && brokenAt !== undefined,
      ),
    ),
    celFunc('seconds', [STRING], CelScalar.DYN, (text) => celInput(secondsOf(text) ?? null)),
    celFunc('score', [STRING], CelScalar.INT, (text) => BigInt(parseScore(text))),
    celFunc('sum', [listType(CelScalar.DYN)], CelScalar.DYN, (list) =>
      celInput([...list].reduce<number>((sum, each) => sum + Number(each), 0)),
    ),
    celFunc('same', [STRING, STRING], BOOL, (a, b) => isSame(present() as World, a, b)),
    celFunc('includes', [STRING, STRING], BOOL, (list, item) => includesAll(present() as World, list, item)),
    celFunc('inside', [STRING, STRING], BOOL, (path, directory) =>
      `${normalizePath(path)}/`.startsWith(normalizePath(directory).replace(/\/?$/, '/')),
    ),
    celFunc('option', [STRING], STRING, (name) => optionOf(present() as World, name)),
    celFunc('meta', [STRING, STRING], STRING, (selector, name) => metaOf(present() as World, selector, name)),
    celFunc('parameter', [STRING, STRING], STRING, (selector, name) => parameterOf(present() as World, selector, name)),
    celFunc('follows', [STRING, STRING], BOOL, (dependent, needed) => follows(present() as World, dependent, needed)),
    celFunc('waitsFor', [STRING, STRING], BOOL, (later, earlier) => waitsFor(present() as World, later, earlier)),
    celFunc('apart', [STRING, STRING], BOOL, (a, b) => areApart(present() as World, a, b)),
    celFunc('preference', [STRING, STRING], CelScalar.INT, (machine, selector) =>
      BigInt(preferenceOf(present() as World, machine, selector)),
    ),
    celFunc('lossPolicy', [STRING, STRING, STRING], STRING, (machine, selector, ticket) =>
      lossPolicyOf(present() as World, machine, selector, ticket),
    ),
  ];
}

/** Signatures of the functions above. docs/reference/conditions.md documents them. */
export const FUNCTIONS: Readonly<Record<string, string>> = {
  password: 'password(machine, user, text)',
  inGroup: 'inGroup(machine, user, group)',
  groups: 'groups(machine, user)',
  files: 'files(machine, directory)',
  file: 'file(machine, path)',
  emptyDisks: 'emptyDisks(machine)',
  label: 'label(machine, path)',
  defaultLabel: 'defaultLabel(machine, path)',
  httpd: 'httpd(machine, configfile)',
  fenceLevels: 'fenceLevels(machine)',
  fenceDevices: 'fenceDevices(machine)',
  lvm: 'lvm(machine)',
  servedGroups: 'servedGroups(machine)',
  resolves: 'resolves(machine, name, address)',
  allows: 'allows(machine, source, port)',
  mayLease: 'mayLease(network, address)',
  synchronized: 'synchronized(machine)',
  cib: 'cib(machine, xpath)',
  cibValue: 'cibValue(machine, xpath, attribute)',
  operations: 'operations(selector)',
  resources: 'resources(selector)',
  resource: 'resource(selector)',
  runs: 'runs(selector)',
  serves: 'serves(selector)',
  refusesClient: 'refusesClient(selector)',
  admissions: 'admissions(machine, address, port)',
  writable: 'writable(machine, user)',
  property: 'property(name)',
  seconds: 'seconds(duration)',
  reached: 'reached(goal)',
  broughtBack: 'broughtBack(thing)',
  wasBroken: 'wasBroken(condition)',
  score: 'score(text)',
  sum: 'sum(list)',
  same: 'same(value, value)',
  includes: 'includes(list, value)',
  inside: 'inside(path, directory)',
  option: 'option(name)',
  meta: 'meta(selector, name)',
  parameter: 'parameter(selector, name)',
  follows: 'follows(selector, selector)',
  waitsFor: 'waitsFor(selector, selector)',
  apart: 'apart(selector, selector)',
  preference: 'preference(machine, selector)',
  lossPolicy: 'lossPolicy(machine, selector, ticket)',
};
