/** What an attempt's policy and its lab's locks keep out of the view, so that the page cannot give away the cause of a problem. */

import type { Health, Issue } from '../../analysis/health/state';
import { isLocked } from '../../kernel/locks';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import type { Account } from '../../views/account/account-view';
import type { MachineView, ServiceView } from '../../views/cluster-view';
import type { DiskView } from '../../views/disk-view';
import type { MechanismView, WaitKind } from '../../views/mechanism-view';
import { NO_ROLES, type RolesView } from '../../views/role-view';
import { type ServiceCheck, UNCHECKED } from '../../views/service-check-view';
import { NO_STORAGE, type StorageView } from '../../views/storage/storage-view';
import type { World } from '../../world/world';
import { attemptPolicy } from '../policy/attempt-policy';
import type { PublicView } from '../view';

function concealMachine({ fence, hardware, ...machine }: MachineView, cables: boolean, reasons: boolean): MachineView {
  const { resource: _resource, hasMissed: _hasMissed, ...reported } = fence ?? {};
  return {
    ...machine,
    ...(!cables && hardware && { hardware }),
    ...(cables && { nics: machine.nics.map((nic) => ({ ...nic, plugged: true })) }),
    ...(reasons && machine.roles && { serving: machine.roles }),
    ...(reasons && machine.drbd && { drbd: machine.drbd.map((volume) => ({ ...volume, hasDiverged: false })) }),
    ...(fence && { fence: reasons ? ({ ...reported, reason: null } as typeof fence) : fence }),
  };
}

/** That a service is down is what its users report. Why is for the student to find. */
const withoutReason = ({
  lacksStorage: _lacksStorage,
  awaitsLocks: _awaitsLocks,
  request: _request,
  ...service
}: ServiceView): ServiceView => (service.problem ? { ...service, problem: { ko: '', en: '' } } : service);

/** The same for the lab's own service. */
const withoutLacks = ({ isAnswered, lacks }: ServiceCheck): ServiceCheck => ({
  isAnswered,
  lacks: lacks.length > 0 ? [{ kind: 'unanswered', isConfigured: true, isStarted: false }] : [],
});

/** In a challenge, or to answer a lab's question, the student counts the lost commits. */
export const withoutLosses = (roles: RolesView): RolesView => ({
  ...roles,
  copies: roles.copies.map(({ stranded: _stranded, ...copy }) => copy),
});

/** The same for the files that a damaged disk has lost. */
export const withoutLostFiles = weakMemoize((disks: readonly DiskView[]): readonly DiskView[] =>
  disks.map((disk) => (disk.damage?.lost ? { ...disk, damage: { of: disk.damage.of } } : disk)),
);

/** A lost disk, a hanging sbd, a dropped advertisement or a dead backend would point at the fault. */
const withoutPaths = ({ sbd: _sbd, ...roles }: RolesView): RolesView => ({
  ...roles,
  routers: roles.routers.map((router) => ({ ...router, hears: [] })),
  proxies: [],
});

/** Any other timer may betray a fault before the cluster has noticed it, or the setting that is at fault. */
const SHOWN_WAITS: readonly WaitKind[] = [
  'consensus',
  'last-man',
  'election',
  'fence-agent',
  'start',
  'stop',
  'promote',
  'demote',
];

/** Leaves what the cluster reports of itself: not where the token was lost, nor what a fence device really did. */
const concealMechanism = ({ waits, shots, steps }: MechanismView): MechanismView => ({
  rings: [],
  unnoticed: [],
  waits: waits.filter(({ kind }) => SHOWN_WAITS.includes(kind)),
  shots: shots.flatMap(({ reachedLimit: _reachedLimit, isRetry: _isRetry, ...shot }) =>
    shot.state === 'abandoned' ? [] : { ...shot, device: null, hit: null },
  ),
  steps,
});

/** Hides the fault, what a fence device really did, a lost disk and diverged copies. An account of nothing else is left out. */
function concealAccount(account: Account): Account[] {
  const harms = account.harms.filter(({ kind }) => kind !== 'diverged' && kind !== 'stranded');
  const hasMissed = account.fencings.some(({ state }) => state === 'missed');
  const phases = account.phases
    .filter(({ name }) => name !== 'detection' && (harms.length > 0 || (name !== 'danger' && name !== 'takeover')))
    .map(({ isCached: _isCached, ...phase }) => phase)
    .map((phase) => (hasMissed && phase.name === 'unfenced' ? { ...phase, name: 'fencing' as const } : phase));
  const [first] = phases;
  if (!first) return [];

  const isWithheld = harms.length === 0 && (hasMissed || account.outcome === 'harmed');
  const fencings = account.fencings.map((each) =>
    each.state === 'missed' ? { ...each, state: 'done' as const } : each,
  );
  const outcome = isWithheld ? 'unknown' : account.outcome;
  return [{ ...account, fault: null, from: first.from, phases, fencings, misses: [], harms, outcome }];
}

const NETWORK_ISSUES: readonly Issue['kind'][] = ['link-down', 'path-down', 'no-qdevice'];
/** The issues that `pcs status` doesn't show. */
const HIDDEN_ISSUES: readonly Issue['kind'][] = [
  ...NETWORK_ISSUES,
  'banned',
  'hung',
  'read-only',
  'address-conflict',
  'error-page',
  'not-replicating',
  'fencing-off',
  'unfenceable',
  'fence-gap',
  'fence-path',
  'no-takeover',
  'initiator-shared',
];

/** Nothing is left to find then. An issue that remains, such as a job pinned to one node, is better named. */
const isSolved = ({ lab, policy }: PublicView): boolean =>
  !policy.isSealed &&
  (lab?.isDrill === true || !policy.showsIssues) &&
  lab?.exam?.passed === true &&
  !lab.isExamOutdated;

/** A drill's healthy cluster may pin a job that serves nobody. That is nothing to find, even before the test has passed. */
const hasOnlyPinnedJobs = ({ lab, health, resources }: PublicView): boolean =>
  lab?.isDrill === true &&
  health.violations.length === 0 &&
  health.issues.every(
    ({ kind, subject = '' }) => kind === 'banned' && entryOf(resources, subject)?.agent?.endsWith(':Dummy'),
  );

/** Says that something is wrong, but not what. A DRBD split brain is a cause to find, like any other. */
function concealHealth({ health, services, policy }: PublicView, causes: boolean): Health {
  const hidden = causes ? HIDDEN_ISSUES : NETWORK_ISSUES;
  const issues = health.issues.filter(({ kind }) =>
    policy.showsIssues ? !hidden.includes(kind) : kind === 'unanswered',
  );
  const violations = health.violations.filter(({ kind }) => !causes || kind !== 'diverged');
  if (issues.length === health.issues.length && violations.length === health.violations.length) return health;
  const shown = { ...health, violations, issues: issues.length > 0 ? issues : [{ kind: 'withheld' } as const] };
  if (health.state !== 'split-brain' || violations.some(({ isSplitBrain }) => isSplitBrain)) return shown;
  const isUnsafe = violations.length > 0 || services.some(({ loss }) => loss);
  return { ...shown, state: isUnsafe ? 'unsafe' : health.down.length > 0 ? 'down' : 'degraded' };
}

/** In an exam, even "something is wrong" would tell whether the fault has been repaired. */
export function withoutVerdict(view: PublicView): PublicView {
  const issues = view.health.issues.filter(({ kind }) => kind !== 'withheld' && !HIDDEN_ISSUES.includes(kind));
  return { ...view, serviceCheck: UNCHECKED, health: { ...view.health, state: 'withheld', issues } };
}

/** Leaves what has been built. Whom an ACL fits, what LVM can see and who holds the locks are for the student to find. */
const withoutStorageCauses = weakMemoize(
  (storage: StorageView): StorageView => ({
    ...storage,
    targets: storage.targets.map((target) => {
      const isLoggedIn = (name: string) =>
        storage.sessions.some(
          ({ machine, iscsi, state }) => machine === name && iscsi?.target === target.name && state !== 'known',
        );
      return {
        ...target,
        acls: target.acls.map((acl) => ({ name: acl.name, machines: acl.machines.filter(isLoggedIn) })),
      };
    }),
    layers: storage.layers.filter(
      ({ kind, obstacle }) => kind !== 'directory' && obstacle !== 'foreign' && obstacle !== 'inactive',
    ),
    locks: [],
    mirrors: [],
    ...(storage.localExports && { localExports: [] }),
  }),
);

/** Leaves out where attempts stopped and what the diagnosis has found. */
function withoutCauses(view: PublicView): PublicView {
  const { cause: _cause, isCauseLatent: _isCauseLatent, ...health } = view.health;
  const storage = view.policy.showsSettings ? withoutStorageCauses(view.storage) : NO_STORAGE;
  return { ...view, health, storage, refusals: [] };
}

/** A view without what the attempt in `world` withholds. What `pcs status` shows is always left in. */
export function concealed(
  world: World,
  whole: PublicView,
  policy = attemptPolicy({ progress: world.lab }),
): PublicView {
  const view = { ...whole, policy };
  const shown = withoutLocked(world, policy.showsDiagnosis ? view : withoutCauses(view));
  return policy.showsHealth ? shown : withoutVerdict(shown);
}

function withoutLocked(world: World, view: PublicView): PublicView {
  const faults = isLocked(world, 'faults');
  const causes = isLocked(world, 'causes');
  if (!faults && !causes && !isLocked(world, 'why')) return view;
  const network = !view.policy.showsFaults;
  return {
    ...view,
    machines: Object.fromEntries(
      Object.entries(view.machines).map(([name, machine]) => [name, concealMachine(machine, network, causes)]),
    ),
    ...(network && {
      faults: [],
      blocks: [],
      health: isSolved(view) || hasOnlyPinnedJobs(view) ? view.health : concealHealth(view, causes),
      mechanism: concealMechanism(view.mechanism),
      roles: withoutPaths(view.roles),
      account: (view.account && concealAccount(view.account)[0]) ?? null,
      accounts: {
        present: view.accounts.present.flatMap(concealAccount),
        other: view.accounts.other.flatMap(concealAccount),
      },
    }),
    ...(faults && { repairs: [] }),
    ...(causes && {
      clients: [],
      roles: NO_ROLES,
      disks: view.disks.map(({ damage: _damage, ...disk }) => disk),
      services: view.services.map(withoutReason),
      serviceCheck: withoutLacks(view.serviceCheck),
    }),
    ...((causes || isLocked(world, 'why')) && {
      sites: view.sites.map(({ constraints: _constraints, ignoresQuorum: _ignoresQuorum, ...site }) =>
        causes ? { ...site, fencing: null } : site,
      ),
    }),
    ...(isLocked(world, 'why') && { hold: null }),
  };
}
